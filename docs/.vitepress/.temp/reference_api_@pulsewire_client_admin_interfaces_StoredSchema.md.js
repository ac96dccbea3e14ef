import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: StoredSchema","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/StoredSchema.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/StoredSchema.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/StoredSchema.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / StoredSchema</p><h1 id="interface-storedschema" tabindex="-1">Interface: StoredSchema <a class="header-anchor" href="#interface-storedschema" aria-label="Permalink to &quot;Interface: StoredSchema&quot;">​</a></h1><p>A registered schema.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="data" tabindex="-1">data <a class="header-anchor" href="#data" aria-label="Permalink to &quot;data&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>data</strong>: <code>string</code></p></blockquote><p>The definition. Empty for primitive types.</p><hr><h3 id="properties-1" tabindex="-1">properties <a class="header-anchor" href="#properties-1" aria-label="Permalink to &quot;properties&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>properties</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>Metadata of the schema.</p><hr><h3 id="timestamp" tabindex="-1">timestamp <a class="header-anchor" href="#timestamp" aria-label="Permalink to &quot;timestamp&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>timestamp</strong>: <code>number</code></p></blockquote><p>Time at which the version was registered, in ms since 1970.</p><hr><h3 id="type" tabindex="-1">type <a class="header-anchor" href="#type" aria-label="Permalink to &quot;type&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>type</strong>: <code>string</code></p></blockquote><p>Pulsar&#39;s name of the type, such as <code>AVRO</code>, <code>JSON</code> or <code>STRING</code>.</p><hr><h3 id="version" tabindex="-1">version <a class="header-anchor" href="#version" aria-label="Permalink to &quot;version&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>version</strong>: <code>number</code></p></blockquote><p>The number of the version, from 0.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/StoredSchema.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const StoredSchema = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  StoredSchema as default
};
