import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ReconsumeOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/ReconsumeOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/ReconsumeOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/ReconsumeOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ReconsumeOptions</p><h1 id="interface-reconsumeoptions" tabindex="-1">Interface: ReconsumeOptions <a class="header-anchor" href="#interface-reconsumeoptions" aria-label="Permalink to &quot;Interface: ReconsumeOptions&quot;">​</a></h1><p>Options of <code>consumer.<wbr>reconsume<wbr>Later</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="delayms" tabindex="-1">delayMs? <a class="header-anchor" href="#delayms" aria-label="Permalink to &quot;delayMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>delayMs?</strong>: <code>number</code></p></blockquote><p>Delay in ms before the message is delivered again. A fraction is rounded up, and a negative delay means none. Only Shared and Key_Shared subscriptions wait. Default 0.</p><hr><h3 id="properties-1" tabindex="-1">properties? <a class="header-anchor" href="#properties-1" aria-label="Permalink to &quot;properties?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>properties?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>Properties to add to the message. They replace existing properties with the same name.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/ReconsumeOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ReconsumeOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ReconsumeOptions as default
};
