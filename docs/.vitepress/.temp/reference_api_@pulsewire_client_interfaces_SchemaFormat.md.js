import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SchemaFormat","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/SchemaFormat.md","filePath":"reference/api/@pulsewire/client/interfaces/SchemaFormat.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/SchemaFormat.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SchemaFormat</p><h1 id="interface-schemaformat" tabindex="-1">Interface: SchemaFormat <a class="header-anchor" href="#interface-schemaformat" aria-label="Permalink to &quot;Interface: SchemaFormat&quot;">​</a></h1><p>Reads values of schemas that are known only at runtime. Create one with <code>avroFormat</code> or <code>protobufFormat</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="types" tabindex="-1">types <a class="header-anchor" href="#types" aria-label="Permalink to &quot;types&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>types</strong>: readonly <a href="./../type-aliases/SchemaTypeName"><code>SchemaTypeName</code></a>[]</p></blockquote><p>The schema types that this format can read.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="reader" tabindex="-1">reader() <a class="header-anchor" href="#reader" aria-label="Permalink to &quot;reader()&quot;">​</a></h3><blockquote><p><strong>reader</strong>(<code>info</code>): <a href="./SchemaReader"><code>SchemaReader</code></a>&lt;<code>unknown</code>&gt;</p></blockquote><p>Returns a reader for a schema. Throws if the schema is invalid.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="info" tabindex="-1">info <a class="header-anchor" href="#info" aria-label="Permalink to &quot;info&quot;">​</a></h5><p><a href="./SchemaInfo"><code>SchemaInfo</code></a></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><a href="./SchemaReader"><code>SchemaReader</code></a>&lt;<code>unknown</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/SchemaFormat.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SchemaFormat = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SchemaFormat as default
};
