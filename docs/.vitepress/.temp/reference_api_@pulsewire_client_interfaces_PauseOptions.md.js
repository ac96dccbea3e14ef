import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: PauseOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/PauseOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/PauseOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/PauseOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / PauseOptions</p><h1 id="interface-pauseoptions" tabindex="-1">Interface: PauseOptions <a class="header-anchor" href="#interface-pauseoptions" aria-label="Permalink to &quot;Interface: PauseOptions&quot;">​</a></h1><p>Options of <code>consumer.pause</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="handlers" tabindex="-1">handlers? <a class="header-anchor" href="#handlers" aria-label="Permalink to &quot;handlers?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>handlers?</strong>: <code>boolean</code></p></blockquote><p>Also starts no more messages in <code>run</code>, <code>runBatches</code>, a message listener or <code>acknowledging</code>. Running handlers finish. Default false. During <code>run</code> and <code>runBatches</code>, the client warns once unless you choose a value.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/PauseOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PauseOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PauseOptions as default
};
