import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ExploredTest","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/type-aliases/ExploredTest.md","filePath":"reference/api/@pulsewire/server/testing/type-aliases/ExploredTest.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/type-aliases/ExploredTest.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / ExploredTest</p><h1 id="type-alias-exploredtest" tabindex="-1">Type Alias: ExploredTest <a class="header-anchor" href="#type-alias-exploredtest" aria-label="Permalink to &quot;Type Alias: ExploredTest&quot;">​</a></h1><blockquote><p><strong>ExploredTest</strong> = (<code>t</code>, <code>exploration</code>) =&gt; <code>unknown</code></p></blockquote><p>A test that <code>explore</code> runs many times. It must create everything that it changes.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">t <a class="header-anchor" href="#t" aria-label="Permalink to &quot;t&quot;">​</a></h3><p><a href="./../interfaces/TestCluster"><code>TestCluster</code></a></p><h3 id="exploration" tabindex="-1">exploration <a class="header-anchor" href="#exploration" aria-label="Permalink to &quot;exploration&quot;">​</a></h3><p><a href="./../interfaces/Exploration"><code>Exploration</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>unknown</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/type-aliases/ExploredTest.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ExploredTest = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ExploredTest as default
};
