import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"@pulsewire/server/msw","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/msw/index.md","filePath":"reference/api/@pulsewire/server/msw/index.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/msw/index.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / @pulsewire/server/msw</p><h1 id="pulsewire-server-msw" tabindex="-1">@pulsewire/server/msw <a class="header-anchor" href="#pulsewire-server-msw" aria-label="Permalink to &quot;@pulsewire/server/msw&quot;">​</a></h1><p>MSW handlers that serve an application&#39;s own URLs from a cluster in the test. Install <code>msw</code> to use this module.</p><h2 id="interfaces" tabindex="-1">Interfaces <a class="header-anchor" href="#interfaces" aria-label="Permalink to &quot;Interfaces&quot;">​</a></h2><ul><li><a href="./interfaces/PulsarHandlersOptions">PulsarHandlersOptions</a></li></ul><h2 id="functions" tabindex="-1">Functions <a class="header-anchor" href="#functions" aria-label="Permalink to &quot;Functions&quot;">​</a></h2><ul><li><a href="./functions/pageRuntime">pageRuntime</a></li><li><a href="./functions/pulsarHandlers">pulsarHandlers</a></li></ul><h2 id="references" tabindex="-1">References <a class="header-anchor" href="#references" aria-label="Permalink to &quot;References&quot;">​</a></h2><h3 id="starttestcluster" tabindex="-1">startTestCluster <a class="header-anchor" href="#starttestcluster" aria-label="Permalink to &quot;startTestCluster&quot;">​</a></h3><p>Re-exports <a href="./../testing/functions/startTestCluster">startTestCluster</a></p><hr><h3 id="testcluster" tabindex="-1">TestCluster <a class="header-anchor" href="#testcluster" aria-label="Permalink to &quot;TestCluster&quot;">​</a></h3><p>Re-exports <a href="./../testing/interfaces/TestCluster">TestCluster</a></p><hr><h3 id="testclusteroptions" tabindex="-1">TestClusterOptions <a class="header-anchor" href="#testclusteroptions" aria-label="Permalink to &quot;TestClusterOptions&quot;">​</a></h3><p>Re-exports <a href="./../testing/interfaces/TestClusterOptions">TestClusterOptions</a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/msw/index.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const index = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  index as default
};
