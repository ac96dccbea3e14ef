import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SchemaTypeName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/SchemaTypeName.md","filePath":"reference/api/@pulsewire/client/type-aliases/SchemaTypeName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/SchemaTypeName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SchemaTypeName</p><h1 id="type-alias-schematypename" tabindex="-1">Type Alias: SchemaTypeName <a class="header-anchor" href="#type-alias-schematypename" aria-label="Permalink to &quot;Type Alias: SchemaTypeName&quot;">​</a></h1><blockquote><p><strong>SchemaTypeName</strong> = <code>&quot;AVRO&quot;</code> | <code>&quot;BOOLEAN&quot;</code> | <code>&quot;BYTES&quot;</code> | <code>&quot;DATE&quot;</code> | <code>&quot;DOUBLE&quot;</code> | <code>&quot;FLOAT&quot;</code> | <code>&quot;INSTANT&quot;</code> | <code>&quot;INT16&quot;</code> | <code>&quot;INT32&quot;</code> | <code>&quot;INT64&quot;</code> | <code>&quot;INT8&quot;</code> | <code>&quot;JSON&quot;</code> | <code>&quot;KEY_VALUE&quot;</code> | <code>&quot;LOCAL_DATE&quot;</code> | <code>&quot;LOCAL_DATE_TIME&quot;</code> | <code>&quot;LOCAL_TIME&quot;</code> | <code>&quot;NONE&quot;</code> | <code>&quot;PROTOBUF&quot;</code> | <code>&quot;PROTOBUF_NATIVE&quot;</code> | <code>&quot;STRING&quot;</code> | <code>&quot;TIME&quot;</code> | <code>&quot;TIMESTAMP&quot;</code></p></blockquote><p>The names of Pulsar&#39;s schema types, as in Pulsar&#39;s own tools.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/SchemaTypeName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SchemaTypeName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SchemaTypeName as default
};
