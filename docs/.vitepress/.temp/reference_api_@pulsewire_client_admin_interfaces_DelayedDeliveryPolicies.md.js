import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: DelayedDeliveryPolicies","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/DelayedDeliveryPolicies.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/DelayedDeliveryPolicies.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/DelayedDeliveryPolicies.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / DelayedDeliveryPolicies</p><h1 id="interface-delayeddeliverypolicies" tabindex="-1">Interface: DelayedDeliveryPolicies <a class="header-anchor" href="#interface-delayeddeliverypolicies" aria-label="Permalink to &quot;Interface: DelayedDeliveryPolicies&quot;">​</a></h1><p>Whether messages can have a delivery time.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="active" tabindex="-1">active <a class="header-anchor" href="#active" aria-label="Permalink to &quot;active&quot;">​</a></h3><blockquote><p><strong>active</strong>: <code>boolean</code></p></blockquote><p>Whether delayed delivery is enabled.</p><hr><h3 id="maxdeliverydelayinmillis" tabindex="-1">maxDeliveryDelayInMillis? <a class="header-anchor" href="#maxdeliverydelayinmillis" aria-label="Permalink to &quot;maxDeliveryDelayInMillis?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>maxDeliveryDelayInMillis?</strong>: <code>number</code></p></blockquote><p>Longest possible delay in ms.</p><hr><h3 id="ticktime" tabindex="-1">tickTime <a class="header-anchor" href="#ticktime" aria-label="Permalink to &quot;tickTime&quot;">​</a></h3><blockquote><p><strong>tickTime</strong>: <code>number</code></p></blockquote><p>Precision of delivery times in ms.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/DelayedDeliveryPolicies.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const DelayedDeliveryPolicies = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  DelayedDeliveryPolicies as default
};
