import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"@pulsewire/server/regions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/regions/index.md","filePath":"reference/api/@pulsewire/server/regions/index.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/regions/index.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / @pulsewire/server/regions</p><h1 id="pulsewire-server-regions" tabindex="-1">@pulsewire/server/regions <a class="header-anchor" href="#pulsewire-server-regions" aria-label="Permalink to &quot;@pulsewire/server/regions&quot;">​</a></h1><p>Several Pulsar clusters in one process, with geo-replication between them. Needs <code>@pulsewire/client</code>.</p><h2 id="interfaces" tabindex="-1">Interfaces <a class="header-anchor" href="#interfaces" aria-label="Permalink to &quot;Interfaces&quot;">​</a></h2><ul><li><a href="./interfaces/Clusters">Clusters</a></li><li><a href="./interfaces/LinkOptions">LinkOptions</a></li><li><a href="./interfaces/RegionLink">RegionLink</a></li><li><a href="./interfaces/RegionsOptions">RegionsOptions</a></li><li><a href="./interfaces/RegionsTime">RegionsTime</a></li></ul><h2 id="functions" tabindex="-1">Functions <a class="header-anchor" href="#functions" aria-label="Permalink to &quot;Functions&quot;">​</a></h2><ul><li><a href="./functions/startClusters">startClusters</a></li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/regions/index.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const index = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  index as default
};
