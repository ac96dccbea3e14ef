import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SeekOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/SeekOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/SeekOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/SeekOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SeekOptions</p><h1 id="interface-seekoptions" tabindex="-1">Interface: SeekOptions <a class="header-anchor" href="#interface-seekoptions" aria-label="Permalink to &quot;Interface: SeekOptions&quot;">​</a></h1><p>Options of <code>seek</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="inclusive" tabindex="-1">inclusive? <a class="header-anchor" href="#inclusive" aria-label="Permalink to &quot;inclusive?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>inclusive?</strong>: <code>boolean</code></p></blockquote><p>Also receives the message at the position. Default false.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/SeekOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeekOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeekOptions as default
};
