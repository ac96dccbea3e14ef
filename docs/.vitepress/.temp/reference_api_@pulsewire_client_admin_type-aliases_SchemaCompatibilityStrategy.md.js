import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SchemaCompatibilityStrategy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/SchemaCompatibilityStrategy.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/SchemaCompatibilityStrategy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/SchemaCompatibilityStrategy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / SchemaCompatibilityStrategy</p><h1 id="type-alias-schemacompatibilitystrategy" tabindex="-1">Type Alias: SchemaCompatibilityStrategy <a class="header-anchor" href="#type-alias-schemacompatibilitystrategy" aria-label="Permalink to &quot;Type Alias: SchemaCompatibilityStrategy&quot;">​</a></h1><blockquote><p><strong>SchemaCompatibilityStrategy</strong> = <code>&quot;UNDEFINED&quot;</code> | <code>&quot;ALWAYS_<wbr>INCOMPATIBLE&quot;</code> | <code>&quot;ALWAYS_COMPATIBLE&quot;</code> | <code>&quot;BACKWARD&quot;</code> | <code>&quot;FORWARD&quot;</code> | <code>&quot;FULL&quot;</code> | <code>&quot;BACKWARD_<wbr>TRANSITIVE&quot;</code> | <code>&quot;FORWARD_TRANSITIVE&quot;</code> | <code>&quot;FULL_TRANSITIVE&quot;</code></p></blockquote><p>Which schema changes a topic accepts.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/SchemaCompatibilityStrategy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SchemaCompatibilityStrategy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SchemaCompatibilityStrategy as default
};
