import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: MultiplierBackoffOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/MultiplierBackoffOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/MultiplierBackoffOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/MultiplierBackoffOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / MultiplierBackoffOptions</p><h1 id="interface-multiplierbackoffoptions" tabindex="-1">Interface: MultiplierBackoffOptions <a class="header-anchor" href="#interface-multiplierbackoffoptions" aria-label="Permalink to &quot;Interface: MultiplierBackoffOptions&quot;">​</a></h1><p>Options of <code>multiplier<wbr>Redelivery<wbr>Backoff</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="maxdelayms" tabindex="-1">maxDelayMs? <a class="header-anchor" href="#maxdelayms" aria-label="Permalink to &quot;maxDelayMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>maxDelayMs?</strong>: <code>number</code></p></blockquote><p>The longest delay in ms. Default 600,000 (10 minutes).</p><hr><h3 id="mindelayms" tabindex="-1">minDelayMs? <a class="header-anchor" href="#mindelayms" aria-label="Permalink to &quot;minDelayMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>minDelayMs?</strong>: <code>number</code></p></blockquote><p>The first delay in ms. Default 1000.</p><hr><h3 id="multiplier" tabindex="-1">multiplier? <a class="header-anchor" href="#multiplier" aria-label="Permalink to &quot;multiplier?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>multiplier?</strong>: <code>number</code></p></blockquote><p>The factor by which the delay grows with each redelivery. Default 2.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/MultiplierBackoffOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MultiplierBackoffOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MultiplierBackoffOptions as default
};
