import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ServerErrorName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ServerErrorName.md","filePath":"reference/api/@pulsewire/client/type-aliases/ServerErrorName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ServerErrorName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ServerErrorName</p><h1 id="type-alias-servererrorname" tabindex="-1">Type Alias: ServerErrorName <a class="header-anchor" href="#type-alias-servererrorname" aria-label="Permalink to &quot;Type Alias: ServerErrorName&quot;">​</a></h1><blockquote><p><strong>ServerErrorName</strong> = <code>&quot;Authentication<wbr>Error&quot;</code> | <code>&quot;AuthorizationError&quot;</code> | <code>&quot;ChecksumError&quot;</code> | <code>&quot;Consumer<wbr>Assign<wbr>Error&quot;</code> | <code>&quot;ConsumerBusy&quot;</code> | <code>&quot;ConsumerNotFound&quot;</code> | <code>&quot;IncompatibleSchema&quot;</code> | <code>&quot;InvalidTopicName&quot;</code> | <code>&quot;InvalidTxnStatus&quot;</code> | <code>&quot;MetadataError&quot;</code> | <code>&quot;NotAllowedError&quot;</code> | <code>&quot;PersistenceError&quot;</code> | <code>&quot;Producer<wbr>Blocked<wbr>Quota<wbr>Exceeded<wbr>Error&quot;</code> | <code>&quot;Producer<wbr>Blocked<wbr>Quota<wbr>Exceeded<wbr>Exception&quot;</code> | <code>&quot;ProducerBusy&quot;</code> | <code>&quot;ProducerFenced&quot;</code> | <code>&quot;ServiceNotReady&quot;</code> | <code>&quot;Subscription<wbr>Not<wbr>Found&quot;</code> | <code>&quot;TooManyRequests&quot;</code> | <code>&quot;TopicNotFound&quot;</code> | <code>&quot;Topic<wbr>Terminated<wbr>Error&quot;</code> | <code>&quot;Transaction<wbr>Conflict&quot;</code> | <code>&quot;Transaction<wbr>Coordinator<wbr>Not<wbr>Found&quot;</code> | <code>&quot;Transaction<wbr>Not<wbr>Found&quot;</code> | <code>&quot;UnknownError&quot;</code> | <code>&quot;Unsupported<wbr>Version<wbr>Error&quot;</code></p></blockquote><p>The names of Pulsar&#39;s server errors.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ServerErrorName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ServerErrorName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ServerErrorName as default
};
