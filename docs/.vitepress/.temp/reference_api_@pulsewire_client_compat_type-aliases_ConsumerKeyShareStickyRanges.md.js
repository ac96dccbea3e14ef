import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ConsumerKeyShareStickyRanges","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareStickyRanges.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareStickyRanges.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareStickyRanges.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / ConsumerKeyShareStickyRanges</p><h1 id="type-alias-consumerkeysharestickyranges" tabindex="-1">Type Alias: ConsumerKeyShareStickyRanges <a class="header-anchor" href="#type-alias-consumerkeysharestickyranges" aria-label="Permalink to &quot;Type Alias: ConsumerKeyShareStickyRanges&quot;">​</a></h1><blockquote><p><strong>ConsumerKeyShareStickyRanges</strong> = <a href="./../interfaces/ConsumerKeyShareStickyRange"><code>Consumer<wbr>Key<wbr>Share<wbr>Sticky<wbr>Range</code></a>[]</p></blockquote><p>Several ranges of key hashes.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareStickyRanges.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ConsumerKeyShareStickyRanges = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ConsumerKeyShareStickyRanges as default
};
