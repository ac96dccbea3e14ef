import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: DispatchRate","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/DispatchRate.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/DispatchRate.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/DispatchRate.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / DispatchRate</p><h1 id="interface-dispatchrate" tabindex="-1">Interface: DispatchRate <a class="header-anchor" href="#interface-dispatchrate" aria-label="Permalink to &quot;Interface: DispatchRate&quot;">​</a></h1><p>Limits the delivery of messages.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="dispatchthrottlingrateinbyte" tabindex="-1">dispatchThrottlingRateInByte <a class="header-anchor" href="#dispatchthrottlingrateinbyte" aria-label="Permalink to &quot;dispatchThrottlingRateInByte&quot;">​</a></h3><blockquote><p><strong>dispatchThrottlingRateInByte</strong>: <code>number</code></p></blockquote><p>Maximum number of bytes per period. -1 means no limit.</p><hr><h3 id="dispatchthrottlingrateinmsg" tabindex="-1">dispatchThrottlingRateInMsg <a class="header-anchor" href="#dispatchthrottlingrateinmsg" aria-label="Permalink to &quot;dispatchThrottlingRateInMsg&quot;">​</a></h3><blockquote><p><strong>dispatchThrottlingRateInMsg</strong>: <code>number</code></p></blockquote><p>Maximum number of messages per period. -1 means no limit.</p><hr><h3 id="rateperiodinsecond" tabindex="-1">ratePeriodInSecond <a class="header-anchor" href="#rateperiodinsecond" aria-label="Permalink to &quot;ratePeriodInSecond&quot;">​</a></h3><blockquote><p><strong>ratePeriodInSecond</strong>: <code>number</code></p></blockquote><p>Length of the period in seconds.</p><hr><h3 id="relativetopublishrate" tabindex="-1">relativeToPublishRate? <a class="header-anchor" href="#relativetopublishrate" aria-label="Permalink to &quot;relativeToPublishRate?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>relativeToPublishRate?</strong>: <code>boolean</code></p></blockquote><p>Whether the limits are added to the rate at which producers send. Default false.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/DispatchRate.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const DispatchRate = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  DispatchRate as default
};
