import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: RestartOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/RestartOptions.md","filePath":"reference/api/@pulsewire/server/interfaces/RestartOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/RestartOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / RestartOptions</p><h1 id="interface-restartoptions" tabindex="-1">Interface: RestartOptions <a class="header-anchor" href="#interface-restartoptions" aria-label="Permalink to &quot;Interface: RestartOptions&quot;">​</a></h1><p>Options of <code>faults.<wbr>bookie(0).<wbr>restart</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="wipe" tabindex="-1">wipe? <a class="header-anchor" href="#wipe" aria-label="Permalink to &quot;wipe?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>wipe?</strong>: <code>boolean</code></p></blockquote><p>Whether to delete all entries of the bookie before it starts. Default: false.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/RestartOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const RestartOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  RestartOptions as default
};
