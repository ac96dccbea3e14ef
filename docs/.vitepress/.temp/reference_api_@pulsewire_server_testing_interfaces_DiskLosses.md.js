import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: DiskLosses","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/DiskLosses.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/DiskLosses.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/DiskLosses.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / DiskLosses</p><h1 id="interface-disklosses" tabindex="-1">Interface: DiskLosses <a class="header-anchor" href="#interface-disklosses" aria-label="Permalink to &quot;Interface: DiskLosses&quot;">​</a></h1><p>What crashes have removed from a disk.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="files" tabindex="-1">files <a class="header-anchor" href="#files" aria-label="Permalink to &quot;files&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>files</strong>: <code>number</code></p></blockquote><p>Number of files that lost unsynced bytes.</p><hr><h3 id="names" tabindex="-1">names <a class="header-anchor" href="#names" aria-label="Permalink to &quot;names&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>names</strong>: <code>number</code></p></blockquote><p>Number of creations, renames and removals that were undone.</p><hr><h3 id="torn" tabindex="-1">torn <a class="header-anchor" href="#torn" aria-label="Permalink to &quot;torn&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>torn</strong>: <code>number</code></p></blockquote><p>Number of writes of which only the beginning was kept.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/DiskLosses.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const DiskLosses = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  DiskLosses as default
};
