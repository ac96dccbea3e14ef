import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SubscriptionTypeName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/SubscriptionTypeName.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/SubscriptionTypeName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/SubscriptionTypeName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / SubscriptionTypeName</p><h1 id="type-alias-subscriptiontypename" tabindex="-1">Type Alias: SubscriptionTypeName <a class="header-anchor" href="#type-alias-subscriptiontypename" aria-label="Permalink to &quot;Type Alias: SubscriptionTypeName&quot;">​</a></h1><blockquote><p><strong>SubscriptionTypeName</strong> = <code>&quot;Exclusive&quot;</code> | <code>&quot;Shared&quot;</code> | <code>&quot;Failover&quot;</code> | <code>&quot;Key_Shared&quot;</code></p></blockquote><p>The type of a subscription.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/SubscriptionTypeName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscriptionTypeName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscriptionTypeName as default
};
