import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SimulatedRun<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/SimulatedRun.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/SimulatedRun.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/SimulatedRun.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / SimulatedRun</p><h1 id="interface-simulatedrun-t" tabindex="-1">Interface: SimulatedRun&lt;T&gt; <a class="header-anchor" href="#interface-simulatedrun-t" aria-label="Permalink to &quot;Interface: SimulatedRun\\&lt;T\\&gt;&quot;">​</a></h1><p>The result of <code>simulate</code>.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code></p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="hash" tabindex="-1">hash <a class="header-anchor" href="#hash" aria-label="Permalink to &quot;hash&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>hash</strong>: <code>string</code></p></blockquote><p>A hash of everything that happened in the run. The same seed gives the same hash.</p><hr><h3 id="result" tabindex="-1">result <a class="header-anchor" href="#result" aria-label="Permalink to &quot;result&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>result</strong>: <code>T</code></p></blockquote><p>What the test returned.</p><hr><h3 id="simulatedms" tabindex="-1">simulatedMs <a class="header-anchor" href="#simulatedms" aria-label="Permalink to &quot;simulatedMs&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>simulatedMs</strong>: <code>number</code></p></blockquote><p>The virtual time that the run took, in ms.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/SimulatedRun.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SimulatedRun = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SimulatedRun as default
};
