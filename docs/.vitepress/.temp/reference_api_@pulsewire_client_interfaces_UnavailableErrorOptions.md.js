import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: UnavailableErrorOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/UnavailableErrorOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/UnavailableErrorOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/UnavailableErrorOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / UnavailableErrorOptions</p><h1 id="interface-unavailableerroroptions" tabindex="-1">Interface: UnavailableErrorOptions <a class="header-anchor" href="#interface-unavailableerroroptions" aria-label="Permalink to &quot;Interface: UnavailableErrorOptions&quot;">​</a></h1><p>Options of an <code>UnavailableError</code>.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><code>ErrorOptions</code></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="retryafterms" tabindex="-1">retryAfterMs? <a class="header-anchor" href="#retryafterms" aria-label="Permalink to &quot;retryAfterMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>retryAfterMs?</strong>: <code>number</code></p></blockquote><p>Time in ms until the next try, for example from a <code>Retry-After</code> header. Without a positive number of at most one day, the consumer waits longer after each try, up to 15 seconds.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/UnavailableErrorOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const UnavailableErrorOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  UnavailableErrorOptions as default
};
