import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: PitfallCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/PitfallCode.md","filePath":"reference/api/@pulsewire/server/type-aliases/PitfallCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/PitfallCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / PitfallCode</p><h1 id="type-alias-pitfallcode" tabindex="-1">Type Alias: PitfallCode <a class="header-anchor" href="#type-alias-pitfallcode" aria-label="Permalink to &quot;Type Alias: PitfallCode&quot;">​</a></h1><blockquote><p><strong>PitfallCode</strong> = <code>&quot;mixed-key-batch&quot;</code> | <code>&quot;delay-ignored&quot;</code> | <code>&quot;dead-letters-not-kept&quot;</code> | <code>&quot;deduplication-off&quot;</code> | <code>&quot;key-in-two-partitions&quot;</code> | <code>&quot;missed-before-subscription&quot;</code> | <code>&quot;never-acknowledged&quot;</code> | <code>&quot;producer-per-message&quot;</code></p></blockquote><p>The name of a pitfall. Codes never change, but later versions can add some.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/PitfallCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PitfallCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PitfallCode as default
};
