import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ClientErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ClientErrorCode.md","filePath":"reference/api/@pulsewire/client/type-aliases/ClientErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ClientErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ClientErrorCode</p><h1 id="type-alias-clienterrorcode" tabindex="-1">Type Alias: ClientErrorCode <a class="header-anchor" href="#type-alias-clienterrorcode" aria-label="Permalink to &quot;Type Alias: ClientErrorCode&quot;">​</a></h1><blockquote><p><strong>ClientErrorCode</strong> = <code>&quot;Aborted&quot;</code> | <code>&quot;AdminRequestFailed&quot;</code> | <code>&quot;AlreadyClosed&quot;</code> | <code>&quot;ConnectFailed&quot;</code> | <code>&quot;ConnectTimeout&quot;</code> | <code>&quot;ConnectionClosed&quot;</code> | <code>&quot;CryptoError&quot;</code> | <code>&quot;Cumulative<wbr>Acknowledgement<wbr>Not<wbr>Allowed&quot;</code> | <code>&quot;Invalid<wbr>Configuration&quot;</code> | <code>&quot;InvalidMessage&quot;</code> | <code>&quot;InvalidServiceUrl&quot;</code> | <code>&quot;MemoryBufferIsFull&quot;</code> | <code>&quot;MessageTooBig&quot;</code> | <code>&quot;Producer<wbr>Queue<wbr>Is<wbr>Full&quot;</code> | <code>&quot;ProtocolViolation&quot;</code> | <code>&quot;SchemaDecoding&quot;</code> | <code>&quot;SchemaEncoding&quot;</code> | <code>&quot;SchemaUnavailable&quot;</code> | <code>&quot;Timeout&quot;</code> | <code>&quot;TlsFailed&quot;</code> | <code>&quot;Too<wbr>Many<wbr>Lookup<wbr>Redirects&quot;</code> | <code>&quot;TooManyPartitions&quot;</code> | <code>&quot;Transaction<wbr>Has<wbr>Failed<wbr>Operation&quot;</code> | <code>&quot;Transaction<wbr>Outcome<wbr>Unknown&quot;</code> | <code>&quot;Unsupported&quot;</code></p></blockquote><p>The codes of errors that the client itself reports.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ClientErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ClientErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ClientErrorCode as default
};
