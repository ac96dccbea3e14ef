import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SchemaInfo","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/SchemaInfo.md","filePath":"reference/api/@pulsewire/client/interfaces/SchemaInfo.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/SchemaInfo.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SchemaInfo</p><h1 id="interface-schemainfo" tabindex="-1">Interface: SchemaInfo <a class="header-anchor" href="#interface-schemainfo" aria-label="Permalink to &quot;Interface: SchemaInfo&quot;">​</a></h1><p>A schema as stored in the schema registry.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="name" tabindex="-1">name <a class="header-anchor" href="#name" aria-label="Permalink to &quot;name&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>name</strong>: <code>string</code></p></blockquote><p>The name of the schema. Often empty.</p><hr><h3 id="properties-1" tabindex="-1">properties <a class="header-anchor" href="#properties-1" aria-label="Permalink to &quot;properties&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>properties</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>Metadata of the schema.</p><hr><h3 id="schema" tabindex="-1">schema <a class="header-anchor" href="#schema" aria-label="Permalink to &quot;schema&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>schema</strong>: <code>Uint8Array</code></p></blockquote><p>The definition. For AVRO and JSON it is an Avro definition in JSON, and for primitive types it is empty.</p><hr><h3 id="type" tabindex="-1">type <a class="header-anchor" href="#type" aria-label="Permalink to &quot;type&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>type</strong>: <a href="./../type-aliases/SchemaTypeName"><code>SchemaTypeName</code></a></p></blockquote><p>The type of the schema.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/SchemaInfo.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SchemaInfo = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SchemaInfo as default
};
