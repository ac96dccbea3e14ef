import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: CompressionType","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/CompressionType.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/CompressionType.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/CompressionType.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / CompressionType</p><h1 id="type-alias-compressiontype" tabindex="-1">Type Alias: CompressionType <a class="header-anchor" href="#type-alias-compressiontype" aria-label="Permalink to &quot;Type Alias: CompressionType&quot;">​</a></h1><blockquote><p><strong>CompressionType</strong> = <code>&quot;None&quot;</code> | <code>&quot;Zlib&quot;</code> | <code>&quot;LZ4&quot;</code> | <code>&quot;ZSTD&quot;</code> | <code>&quot;SNAPPY&quot;</code></p></blockquote><p>How payloads are compressed.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/CompressionType.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CompressionType = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CompressionType as default
};
