import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: MetadataErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/MetadataErrorCode.md","filePath":"reference/api/@pulsewire/server/type-aliases/MetadataErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/MetadataErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / MetadataErrorCode</p><h1 id="type-alias-metadataerrorcode" tabindex="-1">Type Alias: MetadataErrorCode <a class="header-anchor" href="#type-alias-metadataerrorcode" aria-label="Permalink to &quot;Type Alias: MetadataErrorCode&quot;">​</a></h1><blockquote><p><strong>MetadataErrorCode</strong> = <code>&quot;BadVersion&quot;</code> | <code>&quot;NotFound&quot;</code> | <code>&quot;SessionExpired&quot;</code> | <code>&quot;Unavailable&quot;</code> | <code>&quot;Corrupt&quot;</code></p></blockquote><p>The reason for a <code>MetadataError</code>. <code>Corrupt</code> is used only when a store is opened.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/MetadataErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MetadataErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MetadataErrorCode as default
};
