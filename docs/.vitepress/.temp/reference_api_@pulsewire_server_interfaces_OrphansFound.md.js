import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: OrphansFound","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/OrphansFound.md","filePath":"reference/api/@pulsewire/server/interfaces/OrphansFound.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/OrphansFound.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / OrphansFound</p><h1 id="interface-orphansfound" tabindex="-1">Interface: OrphansFound <a class="header-anchor" href="#interface-orphansfound" aria-label="Permalink to &quot;Interface: OrphansFound&quot;">​</a></h1><p>The result of a check.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="deleted" tabindex="-1">deleted <a class="header-anchor" href="#deleted" aria-label="Permalink to &quot;deleted&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>deleted</strong>: <code>number</code></p></blockquote><p>Number of orphaned ledgers that this check deleted.</p><hr><h3 id="waiting" tabindex="-1">waiting <a class="header-anchor" href="#waiting" aria-label="Permalink to &quot;waiting&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>waiting</strong>: <code>number</code></p></blockquote><p>Number of orphaned ledgers that are still in their grace period.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/OrphansFound.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const OrphansFound = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  OrphansFound as default
};
