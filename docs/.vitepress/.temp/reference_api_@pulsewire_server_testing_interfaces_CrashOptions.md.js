import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: CrashOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/CrashOptions.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/CrashOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/CrashOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / CrashOptions</p><h1 id="interface-crashoptions" tabindex="-1">Interface: CrashOptions <a class="header-anchor" href="#interface-crashoptions" aria-label="Permalink to &quot;Interface: CrashOptions&quot;">​</a></h1><p>Options of <code>crash</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="silent" tabindex="-1">silent? <a class="header-anchor" href="#silent" aria-label="Permalink to &quot;silent?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>silent?</strong>: <code>boolean</code></p></blockquote><p>Whether the other ends of the node&#39;s connections notice nothing. Default: false.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/CrashOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CrashOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CrashOptions as default
};
