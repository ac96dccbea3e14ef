import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: CloseResult","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/CloseResult.md","filePath":"reference/api/@pulsewire/client/interfaces/CloseResult.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/CloseResult.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / CloseResult</p><h1 id="interface-closeresult" tabindex="-1">Interface: CloseResult <a class="header-anchor" href="#interface-closeresult" aria-label="Permalink to &quot;Interface: CloseResult&quot;">​</a></h1><p>The result of <code>close({ drain: true })</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="drained" tabindex="-1">drained <a class="header-anchor" href="#drained" aria-label="Permalink to &quot;drained&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>drained</strong>: <code>boolean</code></p></blockquote><p>Whether the close has cut off no work. If false, the broker may deliver some messages again.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/CloseResult.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CloseResult = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CloseResult as default
};
