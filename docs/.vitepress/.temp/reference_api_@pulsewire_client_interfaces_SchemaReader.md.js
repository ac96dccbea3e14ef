import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SchemaReader<R>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/SchemaReader.md","filePath":"reference/api/@pulsewire/client/interfaces/SchemaReader.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/SchemaReader.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SchemaReader</p><h1 id="interface-schemareader-r" tabindex="-1">Interface: SchemaReader&lt;R&gt; <a class="header-anchor" href="#interface-schemareader-r" aria-label="Permalink to &quot;Interface: SchemaReader\\&lt;R\\&gt;&quot;">​</a></h1><p>Decodes payloads that were written with one particular schema.</p><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./Schema"><code>Schema</code></a></li></ul><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="r" tabindex="-1">R <a class="header-anchor" href="#r" aria-label="Permalink to &quot;R&quot;">​</a></h3><p><code>R</code></p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="decode" tabindex="-1">decode() <a class="header-anchor" href="#decode" aria-label="Permalink to &quot;decode()&quot;">​</a></h3><blockquote><p><strong>decode</strong>(<code>data</code>, <code>key?</code>, <code>hasNullValue?</code>): <code>R</code></p></blockquote><p>Decodes a payload. <code>key</code> is the message&#39;s key, which is a part of the value if a KEY_VALUE schema is <code>SEPARATED</code>. <code>hasNullValue</code> tells a message without a value from one whose value has no bytes, such as an empty string.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="data" tabindex="-1">data <a class="header-anchor" href="#data" aria-label="Permalink to &quot;data&quot;">​</a></h5><p><code>Uint8Array</code></p><h5 id="key" tabindex="-1">key? <a class="header-anchor" href="#key" aria-label="Permalink to &quot;key?&quot;">​</a></h5><p><code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;</p><h5 id="hasnullvalue" tabindex="-1">hasNullValue? <a class="header-anchor" href="#hasnullvalue" aria-label="Permalink to &quot;hasNullValue?&quot;">​</a></h5><p><code>boolean</code></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>R</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/SchemaReader.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SchemaReader = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SchemaReader as default
};
