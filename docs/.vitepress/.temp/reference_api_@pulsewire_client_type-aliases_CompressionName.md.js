import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: CompressionName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/CompressionName.md","filePath":"reference/api/@pulsewire/client/type-aliases/CompressionName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/CompressionName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / CompressionName</p><h1 id="type-alias-compressionname" tabindex="-1">Type Alias: CompressionName <a class="header-anchor" href="#type-alias-compressionname" aria-label="Permalink to &quot;Type Alias: CompressionName&quot;">​</a></h1><blockquote><p><strong>CompressionName</strong> = <code>&quot;NONE&quot;</code> | <code>&quot;LZ4&quot;</code> | <code>&quot;ZLIB&quot;</code> | <code>&quot;ZSTD&quot;</code> | <code>&quot;SNAPPY&quot;</code></p></blockquote><p>The compression types of the protocol.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/CompressionName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CompressionName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CompressionName as default
};
