import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SubscriptionPolicyValues","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/SubscriptionPolicyValues.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/SubscriptionPolicyValues.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/SubscriptionPolicyValues.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / SubscriptionPolicyValues</p><h1 id="interface-subscriptionpolicyvalues" tabindex="-1">Interface: SubscriptionPolicyValues <a class="header-anchor" href="#interface-subscriptionpolicyvalues" aria-label="Permalink to &quot;Interface: SubscriptionPolicyValues&quot;">​</a></h1><p>Policies of a single subscription, by the names of their paths.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="dispatchrate" tabindex="-1">dispatchRate <a class="header-anchor" href="#dispatchrate" aria-label="Permalink to &quot;dispatchRate&quot;">​</a></h3><blockquote><p><strong>dispatchRate</strong>: <a href="./DispatchRate"><code>DispatchRate</code></a></p></blockquote><p>Limits the delivery to the subscription. Overrides <code>subscription<wbr>Dispatch<wbr>Rate</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/SubscriptionPolicyValues.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscriptionPolicyValues = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscriptionPolicyValues as default
};
