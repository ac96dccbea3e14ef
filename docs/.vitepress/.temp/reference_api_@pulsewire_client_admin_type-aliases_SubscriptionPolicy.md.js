import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SubscriptionPolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPolicy.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / SubscriptionPolicy</p><h1 id="type-alias-subscriptionpolicy" tabindex="-1">Type Alias: SubscriptionPolicy <a class="header-anchor" href="#type-alias-subscriptionpolicy" aria-label="Permalink to &quot;Type Alias: SubscriptionPolicy&quot;">​</a></h1><blockquote><p><strong>SubscriptionPolicy</strong> = keyof <a href="./../interfaces/SubscriptionPolicyValues"><code>Subscription<wbr>Policy<wbr>Values</code></a></p></blockquote><p>The name of a subscription policy.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscriptionPolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscriptionPolicy as default
};
