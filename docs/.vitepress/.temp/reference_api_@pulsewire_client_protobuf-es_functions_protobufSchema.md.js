import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: protobufSchema()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf-es/functions/protobufSchema.md","filePath":"reference/api/@pulsewire/client/protobuf-es/functions/protobufSchema.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf-es/functions/protobufSchema.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/protobuf-es</a> / protobufSchema</p><h1 id="function-protobufschema" tabindex="-1">Function: protobufSchema() <a class="header-anchor" href="#function-protobufschema" aria-label="Permalink to &quot;Function: protobufSchema()&quot;">​</a></h1><blockquote><p><strong>protobufSchema</strong>&lt;<code>T</code>&gt;(<code>type</code>, <code>options?</code>): <a href="./../../interfaces/Schema"><code>Schema</code></a>&lt;<a href="./../../protobuf/type-aliases/GeneratedInit"><code>GeneratedInit</code></a>&lt;<code>T</code>&gt;, <code>T</code>&gt;</p></blockquote><p>Sends generated messages, registered as PROTOBUF. This older schema type stores an Avro record in the registry.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code></p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="type" tabindex="-1">type <a class="header-anchor" href="#type" aria-label="Permalink to &quot;type&quot;">​</a></h3><p><a href="./../../protobuf/interfaces/GeneratedMessage"><code>GeneratedMessage</code></a>&lt;<code>T</code>&gt;</p><h3 id="options" tabindex="-1">options? <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options?&quot;">​</a></h3><p><a href="./../../protobuf/interfaces/ProtobufSchemaOptions"><code>Protobuf<wbr>Schema<wbr>Options</code></a> = <code>{}</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../../interfaces/Schema"><code>Schema</code></a>&lt;<a href="./../../protobuf/type-aliases/GeneratedInit"><code>GeneratedInit</code></a>&lt;<code>T</code>&gt;, <code>T</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf-es/functions/protobufSchema.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const protobufSchema = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  protobufSchema as default
};
