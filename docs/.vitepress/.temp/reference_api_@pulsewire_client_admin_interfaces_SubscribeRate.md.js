import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SubscribeRate","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/SubscribeRate.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/SubscribeRate.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/SubscribeRate.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / SubscribeRate</p><h1 id="interface-subscriberate" tabindex="-1">Interface: SubscribeRate <a class="header-anchor" href="#interface-subscriberate" aria-label="Permalink to &quot;Interface: SubscribeRate&quot;">​</a></h1><p>Limits how often a consumer can subscribe.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="rateperiodinsecond" tabindex="-1">ratePeriodInSecond <a class="header-anchor" href="#rateperiodinsecond" aria-label="Permalink to &quot;ratePeriodInSecond&quot;">​</a></h3><blockquote><p><strong>ratePeriodInSecond</strong>: <code>number</code></p></blockquote><p>Length of the period in seconds.</p><hr><h3 id="subscribethrottlingrateperconsumer" tabindex="-1">subscribeThrottlingRatePerConsumer <a class="header-anchor" href="#subscribethrottlingrateperconsumer" aria-label="Permalink to &quot;subscribeThrottlingRatePerConsumer&quot;">​</a></h3><blockquote><p><strong>subscribeThrottlingRatePerConsumer</strong>: <code>number</code></p></blockquote><p>Maximum number of attempts per period. -1 means no limit.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/SubscribeRate.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscribeRate = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscribeRate as default
};
