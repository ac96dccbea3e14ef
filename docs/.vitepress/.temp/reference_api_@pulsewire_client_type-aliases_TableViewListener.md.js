import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: TableViewListener<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/TableViewListener.md","filePath":"reference/api/@pulsewire/client/type-aliases/TableViewListener.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/TableViewListener.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TableViewListener</p><h1 id="type-alias-tableviewlistener-t" tabindex="-1">Type Alias: TableViewListener&lt;T&gt; <a class="header-anchor" href="#type-alias-tableviewlistener-t" aria-label="Permalink to &quot;Type Alias: TableViewListener\\&lt;T\\&gt;&quot;">​</a></h1><blockquote><p><strong>TableViewListener</strong>&lt;<code>T</code>&gt; = (<code>key</code>, <code>value</code>) =&gt; <code>void</code></p></blockquote><p>Called with a key and its new value, or with <code>undefined</code> if the key has been removed.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code></p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="key" tabindex="-1">key <a class="header-anchor" href="#key" aria-label="Permalink to &quot;key&quot;">​</a></h3><p><code>string</code></p><h3 id="value" tabindex="-1">value <a class="header-anchor" href="#value" aria-label="Permalink to &quot;value&quot;">​</a></h3><p><code>T</code> | <code>undefined</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>void</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/TableViewListener.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TableViewListener = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TableViewListener as default
};
