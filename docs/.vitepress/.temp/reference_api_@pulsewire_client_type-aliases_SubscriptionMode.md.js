import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SubscriptionMode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/SubscriptionMode.md","filePath":"reference/api/@pulsewire/client/type-aliases/SubscriptionMode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/SubscriptionMode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SubscriptionMode</p><h1 id="type-alias-subscriptionmode" tabindex="-1">Type Alias: SubscriptionMode <a class="header-anchor" href="#type-alias-subscriptionmode" aria-label="Permalink to &quot;Type Alias: SubscriptionMode&quot;">​</a></h1><blockquote><p><strong>SubscriptionMode</strong> = <code>&quot;Durable&quot;</code> | <code>&quot;NonDurable&quot;</code></p></blockquote><p>Whether a subscription outlives its consumers (<code>Durable</code>) or is deleted when they disconnect (<code>NonDurable</code>).</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/SubscriptionMode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscriptionMode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscriptionMode as default
};
