import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: AddBookieOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/AddBookieOptions.md","filePath":"reference/api/@pulsewire/server/interfaces/AddBookieOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/AddBookieOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / AddBookieOptions</p><h1 id="interface-addbookieoptions" tabindex="-1">Interface: AddBookieOptions <a class="header-anchor" href="#interface-addbookieoptions" aria-label="Permalink to &quot;Interface: AddBookieOptions&quot;">​</a></h1><p>Options of <code>cluster.addBookie</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="zone" tabindex="-1">zone? <a class="header-anchor" href="#zone" aria-label="Permalink to &quot;zone?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>zone?</strong>: <code>number</code></p></blockquote><p>The number of the bookie&#39;s zone, 0 to 255. Its rack is <code>/zone-&lt;number&gt;</code>. Default: the zone with the fewest bookies, or none if the cluster has no zones.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/AddBookieOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AddBookieOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AddBookieOptions as default
};
