import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: JsonDefinitionOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/JsonDefinitionOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/JsonDefinitionOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/JsonDefinitionOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / JsonDefinitionOptions</p><h1 id="interface-jsondefinitionoptions" tabindex="-1">Interface: JsonDefinitionOptions <a class="header-anchor" href="#interface-jsondefinitionoptions" aria-label="Permalink to &quot;Interface: JsonDefinitionOptions&quot;">​</a></h1><p>Options of <code>jsonSchema</code> without a validator.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="definition" tabindex="-1">definition <a class="header-anchor" href="#definition" aria-label="Permalink to &quot;definition&quot;">​</a></h3><blockquote><p><strong>definition</strong>: <code>string</code> | <code>object</code></p></blockquote><p>The Avro definition that describes the values and is registered with the topic, as an object or as JSON text.</p><hr><h3 id="dialect" tabindex="-1">dialect? <a class="header-anchor" href="#dialect" aria-label="Permalink to &quot;dialect?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>dialect?</strong>: <code>&quot;java&quot;</code> | <code>&quot;python&quot;</code> | <code>&quot;plain&quot;</code></p></blockquote><p>Whose forms of times, bytes and names the JSON has. Default: those of the client that registered the schema.</p><hr><h3 id="longs" tabindex="-1">longs? <a class="header-anchor" href="#longs" aria-label="Permalink to &quot;longs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>longs?</strong>: <code>&quot;number&quot;</code> | <code>&quot;bigint&quot;</code></p></blockquote><p>The type of received 64-bit numbers. <code>number</code> rejects those beyond 2^53. Default <code>bigint</code>.</p><hr><h3 id="properties-1" tabindex="-1">properties? <a class="header-anchor" href="#properties-1" aria-label="Permalink to &quot;properties?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>properties?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>Metadata to store in the registry with the schema.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/JsonDefinitionOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const JsonDefinitionOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  JsonDefinitionOptions as default
};
