import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: HandlerContext","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/HandlerContext.md","filePath":"reference/api/@pulsewire/client/interfaces/HandlerContext.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/HandlerContext.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / HandlerContext</p><h1 id="interface-handlercontext" tabindex="-1">Interface: HandlerContext <a class="header-anchor" href="#interface-handlercontext" aria-label="Permalink to &quot;Interface: HandlerContext&quot;">​</a></h1><p>Information about one attempt to process a message. The second argument of a <code>MessageHandler</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="attempt" tabindex="-1">attempt <a class="header-anchor" href="#attempt" aria-label="Permalink to &quot;attempt&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>attempt</strong>: <code>number</code></p></blockquote><p>1 for the first attempt. Includes the failed attempts of this consumer, retries through the retry topic and, on Shared and Key_Shared subscriptions, the broker&#39;s redeliveries, unless they belong to a whole batch.</p><hr><h3 id="signal" tabindex="-1">signal <a class="header-anchor" href="#signal" aria-label="Permalink to &quot;signal&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>signal</strong>: <code>AbortSignal</code></p></blockquote><p>Aborted when <code>handlerTimeoutMs</code> has passed, or when the consumer is closed without waiting any longer. <code>unsubscribe</code> aborts it at once, and so does a close without <code>drain</code> if the subscription or topic is gone. Pass it to <code>fetch</code> and other calls that the handler awaits.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/HandlerContext.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const HandlerContext = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  HandlerContext as default
};
