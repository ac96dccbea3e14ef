import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SimulateOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/SimulateOptions.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/SimulateOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/SimulateOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / SimulateOptions</p><h1 id="interface-simulateoptions" tabindex="-1">Interface: SimulateOptions <a class="header-anchor" href="#interface-simulateoptions" aria-label="Permalink to &quot;Interface: SimulateOptions&quot;">​</a></h1><p>Options of <code>simulate</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="cluster" tabindex="-1">cluster? <a class="header-anchor" href="#cluster" aria-label="Permalink to &quot;cluster?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>cluster?</strong>: <code>Omit</code>&lt;<a href="./../../interfaces/ClusterOptions"><code>ClusterOptions</code></a>, <code>&quot;runtime&quot;</code> | <code>&quot;dataDir&quot;</code> | <code>&quot;controlPort&quot;</code>&gt;</p></blockquote><p>Options of the cluster.</p><hr><h3 id="faults" tabindex="-1">faults? <a class="header-anchor" href="#faults" aria-label="Permalink to &quot;faults?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>faults?</strong>: <a href="./RandomFaults"><code>RandomFaults</code></a></p></blockquote><p>Failures that happen at random. Default: none.</p><hr><h3 id="limitms" tabindex="-1">limitMs? <a class="header-anchor" href="#limitms" aria-label="Permalink to &quot;limitMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>limitMs?</strong>: <code>number</code></p></blockquote><p>Limit of virtual time for the test, in ms. Default: 300,000.</p><hr><h3 id="online" tabindex="-1">onLine? <a class="header-anchor" href="#online" aria-label="Permalink to &quot;onLine?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>onLine?</strong>: (<code>line</code>) =&gt; <code>void</code></p></blockquote><p>Called with each line of the trace.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="line" tabindex="-1">line <a class="header-anchor" href="#line" aria-label="Permalink to &quot;line&quot;">​</a></h5><p><code>string</code></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>void</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/SimulateOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SimulateOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SimulateOptions as default
};
