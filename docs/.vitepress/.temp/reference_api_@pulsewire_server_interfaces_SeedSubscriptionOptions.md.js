import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SeedSubscriptionOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/SeedSubscriptionOptions.md","filePath":"reference/api/@pulsewire/server/interfaces/SeedSubscriptionOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/SeedSubscriptionOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SeedSubscriptionOptions</p><h1 id="interface-seedsubscriptionoptions" tabindex="-1">Interface: SeedSubscriptionOptions <a class="header-anchor" href="#interface-seedsubscriptionoptions" aria-label="Permalink to &quot;Interface: SeedSubscriptionOptions&quot;">​</a></h1><p>How a seed creates a subscription.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="initialposition" tabindex="-1">initialPosition? <a class="header-anchor" href="#initialposition" aria-label="Permalink to &quot;initialPosition?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>initialPosition?</strong>: <code>&quot;Latest&quot;</code> | <code>&quot;Earliest&quot;</code></p></blockquote><p><code>Latest</code> starts the subscription after all messages of the seed. Default: <code>Earliest</code>.</p><hr><h3 id="properties-1" tabindex="-1">properties? <a class="header-anchor" href="#properties-1" aria-label="Permalink to &quot;properties?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>properties?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>The properties of the subscription. Default: none.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/SeedSubscriptionOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeedSubscriptionOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeedSubscriptionOptions as default
};
