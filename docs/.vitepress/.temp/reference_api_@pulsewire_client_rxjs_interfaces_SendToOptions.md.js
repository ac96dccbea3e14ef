import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SendToOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/interfaces/SendToOptions.md","filePath":"reference/api/@pulsewire/client/rxjs/interfaces/SendToOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/interfaces/SendToOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/rxjs</a> / SendToOptions</p><h1 id="interface-sendtooptions" tabindex="-1">Interface: SendToOptions <a class="header-anchor" href="#interface-sendtooptions" aria-label="Permalink to &quot;Interface: SendToOptions&quot;">​</a></h1><p>Options of <code>sendTo</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="maxbuffered" tabindex="-1">maxBuffered? <a class="header-anchor" href="#maxbuffered" aria-label="Permalink to &quot;maxBuffered?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>maxBuffered?</strong>: <code>number</code></p></blockquote><p>Maximum number of messages that are waiting to be sent. If more are waiting, the observable fails with code <code>ProducerQueueIsFull</code>. Default 100,000.</p><hr><h3 id="maxinflight" tabindex="-1">maxInFlight? <a class="header-anchor" href="#maxinflight" aria-label="Permalink to &quot;maxInFlight?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>maxInFlight?</strong>: <code>number</code></p></blockquote><p>Maximum number of messages that are being sent. If the producer&#39;s <code>maxPendingMessages</code> is lower, that limit applies. Default 1000.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/interfaces/SendToOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SendToOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SendToOptions as default
};
