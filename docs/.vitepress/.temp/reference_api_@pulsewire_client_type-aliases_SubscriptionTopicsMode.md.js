import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SubscriptionTopicsMode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/SubscriptionTopicsMode.md","filePath":"reference/api/@pulsewire/client/type-aliases/SubscriptionTopicsMode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/SubscriptionTopicsMode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SubscriptionTopicsMode</p><h1 id="type-alias-subscriptiontopicsmode" tabindex="-1">Type Alias: SubscriptionTopicsMode <a class="header-anchor" href="#type-alias-subscriptiontopicsmode" aria-label="Permalink to &quot;Type Alias: SubscriptionTopicsMode&quot;">​</a></h1><blockquote><p><strong>SubscriptionTopicsMode</strong> = <code>&quot;PersistentOnly&quot;</code> | <code>&quot;NonPersistentOnly&quot;</code> | <code>&quot;AllTopics&quot;</code></p></blockquote><p>The kinds of topics that a pattern can match.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/SubscriptionTopicsMode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SubscriptionTopicsMode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SubscriptionTopicsMode as default
};
