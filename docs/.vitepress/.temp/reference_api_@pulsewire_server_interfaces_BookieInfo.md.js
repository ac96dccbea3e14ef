import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: BookieInfo","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/BookieInfo.md","filePath":"reference/api/@pulsewire/server/interfaces/BookieInfo.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/BookieInfo.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / BookieInfo</p><h1 id="interface-bookieinfo" tabindex="-1">Interface: BookieInfo <a class="header-anchor" href="#interface-bookieinfo" aria-label="Permalink to &quot;Interface: BookieInfo&quot;">​</a></h1><p>A bookie of a cluster.</p><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./UnstartedBookie"><code>UnstartedBookie</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="id" tabindex="-1">id <a class="header-anchor" href="#id" aria-label="Permalink to &quot;id&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>id</strong>: <code>string</code></p></blockquote><p><code>host:port</code>, which identifies the bookie in the admin REST API, in metrics and in <code>cluster.faults</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/BookieInfo.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BookieInfo = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BookieInfo as default
};
