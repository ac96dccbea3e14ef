import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SeedErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/SeedErrorCode.md","filePath":"reference/api/@pulsewire/server/type-aliases/SeedErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/SeedErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SeedErrorCode</p><h1 id="type-alias-seederrorcode" tabindex="-1">Type Alias: SeedErrorCode <a class="header-anchor" href="#type-alias-seederrorcode" aria-label="Permalink to &quot;Type Alias: SeedErrorCode&quot;">​</a></h1><blockquote><p><strong>SeedErrorCode</strong> = <code>&quot;Unreadable&quot;</code> | <code>&quot;Invalid&quot;</code> | <code>&quot;Rejected&quot;</code> | <code>&quot;Unsupported&quot;</code></p></blockquote><p>The reason for a <code>SeedError</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/SeedErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeedErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeedErrorCode as default
};
