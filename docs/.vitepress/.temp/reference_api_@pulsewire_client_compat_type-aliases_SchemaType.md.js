import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SchemaType","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/SchemaType.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/SchemaType.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/SchemaType.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / SchemaType</p><h1 id="type-alias-schematype" tabindex="-1">Type Alias: SchemaType <a class="header-anchor" href="#type-alias-schematype" aria-label="Permalink to &quot;Type Alias: SchemaType&quot;">​</a></h1><blockquote><p><strong>SchemaType</strong> = <code>&quot;None&quot;</code> | <code>&quot;String&quot;</code> | <code>&quot;Json&quot;</code> | <code>&quot;Protobuf&quot;</code> | <code>&quot;Avro&quot;</code> | <code>&quot;Boolean&quot;</code> | <code>&quot;Int8&quot;</code> | <code>&quot;Int16&quot;</code> | <code>&quot;Int32&quot;</code> | <code>&quot;Int64&quot;</code> | <code>&quot;Float32&quot;</code> | <code>&quot;Float64&quot;</code> | <code>&quot;KeyValue&quot;</code> | <code>&quot;ProtobufNative&quot;</code> | <code>&quot;Bytes&quot;</code> | <code>&quot;AutoConsume&quot;</code> | <code>&quot;AutoPublish&quot;</code></p></blockquote><p>The type of a schema.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/SchemaType.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SchemaType = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SchemaType as default
};
