import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: NetworkErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/NetworkErrorCode.md","filePath":"reference/api/@pulsewire/server/type-aliases/NetworkErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/NetworkErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / NetworkErrorCode</p><h1 id="type-alias-networkerrorcode" tabindex="-1">Type Alias: NetworkErrorCode <a class="header-anchor" href="#type-alias-networkerrorcode" aria-label="Permalink to &quot;Type Alias: NetworkErrorCode&quot;">​</a></h1><blockquote><p><strong>NetworkErrorCode</strong> = <code>&quot;ConnectTimeout&quot;</code> | <code>&quot;ConnectFailed&quot;</code> | <code>&quot;AddressInUse&quot;</code> | <code>&quot;ListenFailed&quot;</code> | <code>&quot;TlsFailed&quot;</code> | <code>&quot;AnswerTooLarge&quot;</code> | <code>&quot;Aborted&quot;</code> | <code>&quot;Unsupported&quot;</code></p></blockquote><p>The reason for a <code>NetworkError</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/NetworkErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const NetworkErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  NetworkErrorCode as default
};
