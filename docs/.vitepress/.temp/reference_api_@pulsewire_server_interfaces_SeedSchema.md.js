import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SeedSchema","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/SeedSchema.md","filePath":"reference/api/@pulsewire/server/interfaces/SeedSchema.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/SeedSchema.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SeedSchema</p><h1 id="interface-seedschema" tabindex="-1">Interface: SeedSchema <a class="header-anchor" href="#interface-seedschema" aria-label="Permalink to &quot;Interface: SeedSchema&quot;">​</a></h1><p>The schema of a topic.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="properties-1" tabindex="-1">properties? <a class="header-anchor" href="#properties-1" aria-label="Permalink to &quot;properties?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>properties?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>Properties of the schema. Default: none.</p><hr><h3 id="schema" tabindex="-1">schema? <a class="header-anchor" href="#schema" aria-label="Permalink to &quot;schema?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>schema?</strong>: <code>unknown</code></p></blockquote><p>The definition of the schema: an Avro record for <code>JSON</code> and <code>AVRO</code>. Default: empty.</p><hr><h3 id="type" tabindex="-1">type <a class="header-anchor" href="#type" aria-label="Permalink to &quot;type&quot;">​</a></h3><blockquote><p><strong>type</strong>: <code>string</code></p></blockquote><p>The type in Pulsar&#39;s admin API, such as <code>JSON</code>, <code>AVRO</code>, <code>STRING</code> or <code>INT32</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/SeedSchema.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeedSchema = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeedSchema as default
};
