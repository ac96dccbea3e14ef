import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SubscriptionType","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/SubscriptionType.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/SubscriptionType.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/SubscriptionType.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / SubscriptionType</p><h1 id="type-alias-subscriptiontype" tabindex="-1">Type Alias: SubscriptionType <a class="header-anchor" href="#type-alias-subscriptiontype" aria-label="Permalink to &quot;Type Alias: SubscriptionType&quot;">​</a></h1><blockquote><p><strong>SubscriptionType</strong> = <code>&quot;Exclusive&quot;</code> | <code>&quot;Shared&quot;</code> | <code>&quot;KeyShared&quot;</code> | <code>&quot;Failover&quot;</code></p></blockquote><p>How consumers of a subscription share its messages.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/SubscriptionType.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscriptionType = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscriptionType as default
};
