import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: mergeMapByKey()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/functions/mergeMapByKey.md","filePath":"reference/api/@pulsewire/client/rxjs/functions/mergeMapByKey.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/functions/mergeMapByKey.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/rxjs</a> / mergeMapByKey</p><h1 id="function-mergemapbykey" tabindex="-1">Function: mergeMapByKey() <a class="header-anchor" href="#function-mergemapbykey" aria-label="Permalink to &quot;Function: mergeMapByKey()&quot;">​</a></h1><blockquote><p><strong>mergeMapByKey</strong>&lt;<code>In</code>, <code>Out</code>&gt;(<code>project</code>, <code>options</code>): <code>OperatorFunction</code>&lt;<code>In</code>, <code>Out</code>&gt;</p></blockquote><p>Like <code>mergeMap</code>, but processes values with the same key in order, and values with different keys in parallel. Waiting values stay in memory. If the source is <code>messages$</code>, their number is limited by its <code>maxInFlight</code>, and they return to the consumer if the stream fails or loses its subscriber.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="in" tabindex="-1">In <a class="header-anchor" href="#in" aria-label="Permalink to &quot;In&quot;">​</a></h3><p><code>In</code></p><h3 id="out" tabindex="-1">Out <a class="header-anchor" href="#out" aria-label="Permalink to &quot;Out&quot;">​</a></h3><p><code>Out</code></p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="project" tabindex="-1">project <a class="header-anchor" href="#project" aria-label="Permalink to &quot;project&quot;">​</a></h3><p>(<code>value</code>) =&gt; <code>ObservableInput</code>&lt;<code>Out</code>&gt;</p><h3 id="options" tabindex="-1">options <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options&quot;">​</a></h3><p><a href="./../interfaces/MergeMapByKeyOptions"><code>MergeMapByKeyOptions</code></a>&lt;<code>In</code>&gt;</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>OperatorFunction</code>&lt;<code>In</code>, <code>Out</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/functions/mergeMapByKey.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const mergeMapByKey = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  mergeMapByKey as default
};
