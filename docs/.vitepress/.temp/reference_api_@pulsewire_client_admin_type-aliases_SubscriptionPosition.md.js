import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SubscriptionPosition","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPosition.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPosition.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPosition.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / SubscriptionPosition</p><h1 id="type-alias-subscriptionposition" tabindex="-1">Type Alias: SubscriptionPosition <a class="header-anchor" href="#type-alias-subscriptionposition" aria-label="Permalink to &quot;Type Alias: SubscriptionPosition&quot;">​</a></h1><blockquote><p><strong>SubscriptionPosition</strong> = <code>&quot;earliest&quot;</code> | <code>&quot;latest&quot;</code> | <a href="./../../classes/MessageId"><code>MessageId</code></a></p></blockquote><p>A position of a subscription: the start or the end of the topic, or a message.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/SubscriptionPosition.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscriptionPosition = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscriptionPosition as default
};
