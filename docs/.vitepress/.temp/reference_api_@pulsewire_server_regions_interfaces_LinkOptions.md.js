import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: LinkOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/regions/interfaces/LinkOptions.md","filePath":"reference/api/@pulsewire/server/regions/interfaces/LinkOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/regions/interfaces/LinkOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/regions</a> / LinkOptions</p><h1 id="interface-linkoptions" tabindex="-1">Interface: LinkOptions <a class="header-anchor" href="#interface-linkoptions" aria-label="Permalink to &quot;Interface: LinkOptions&quot;">​</a></h1><p>Properties of the network between two regions.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="bytespersecond" tabindex="-1">bytesPerSecond? <a class="header-anchor" href="#bytespersecond" aria-label="Permalink to &quot;bytesPerSecond?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>bytesPerSecond?</strong>: <code>number</code></p></blockquote><p>Maximum number of bytes per second in each direction. Default: no limit.</p><hr><h3 id="latencyms" tabindex="-1">latencyMs? <a class="header-anchor" href="#latencyms" aria-label="Permalink to &quot;latencyMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>latencyMs?</strong>: <code>number</code></p></blockquote><p>Time that data needs in each direction, in ms. Default: 0.</p><hr><h3 id="loss" tabindex="-1">loss? <a class="header-anchor" href="#loss" aria-label="Permalink to &quot;loss?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>loss?</strong>: <code>number</code></p></blockquote><p>Share of lost packets, from 0 to below 1. TCP sends a lost packet again, so a loss delays the data after it. Default: 0.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/regions/interfaces/LinkOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const LinkOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  LinkOptions as default
};
