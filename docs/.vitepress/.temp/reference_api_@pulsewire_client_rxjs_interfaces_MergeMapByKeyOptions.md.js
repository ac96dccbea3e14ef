import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: MergeMapByKeyOptions<In>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/interfaces/MergeMapByKeyOptions.md","filePath":"reference/api/@pulsewire/client/rxjs/interfaces/MergeMapByKeyOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/interfaces/MergeMapByKeyOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/rxjs</a> / MergeMapByKeyOptions</p><h1 id="interface-mergemapbykeyoptions-in" tabindex="-1">Interface: MergeMapByKeyOptions&lt;In&gt; <a class="header-anchor" href="#interface-mergemapbykeyoptions-in" aria-label="Permalink to &quot;Interface: MergeMapByKeyOptions\\&lt;In\\&gt;&quot;">​</a></h1><p>Options of <code>mergeMapByKey</code>.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="in" tabindex="-1">In <a class="header-anchor" href="#in" aria-label="Permalink to &quot;In&quot;">​</a></h3><p><code>In</code></p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="concurrency" tabindex="-1">concurrency? <a class="header-anchor" href="#concurrency" aria-label="Permalink to &quot;concurrency?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>concurrency?</strong>: <code>number</code></p></blockquote><p>Maximum number of values to process at the same time, over all keys. Default 16.</p><hr><h3 id="keyof" tabindex="-1">keyOf <a class="header-anchor" href="#keyof" aria-label="Permalink to &quot;keyOf&quot;">​</a></h3><blockquote><p><strong>keyOf</strong>: (<code>value</code>) =&gt; <code>unknown</code></p></blockquote><p>Returns the key of a value. Values with the same key are processed in order. Values with the key <code>undefined</code> are processed in any order.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="value" tabindex="-1">value <a class="header-anchor" href="#value" aria-label="Permalink to &quot;value&quot;">​</a></h5><p><code>In</code></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>unknown</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/interfaces/MergeMapByKeyOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MergeMapByKeyOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MergeMapByKeyOptions as default
};
