import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: HashingScheme","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/HashingScheme.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/HashingScheme.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/HashingScheme.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / HashingScheme</p><h1 id="type-alias-hashingscheme" tabindex="-1">Type Alias: HashingScheme <a class="header-anchor" href="#type-alias-hashingscheme" aria-label="Permalink to &quot;Type Alias: HashingScheme&quot;">​</a></h1><blockquote><p><strong>HashingScheme</strong> = <code>&quot;Murmur3_32Hash&quot;</code> | <code>&quot;BoostHash&quot;</code> | <code>&quot;JavaStringHash&quot;</code></p></blockquote><p>The hash that assigns keys to partitions.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/HashingScheme.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const HashingScheme = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  HashingScheme as default
};
