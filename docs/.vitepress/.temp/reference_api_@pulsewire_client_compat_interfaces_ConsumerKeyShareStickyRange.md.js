import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ConsumerKeyShareStickyRange","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/ConsumerKeyShareStickyRange.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/ConsumerKeyShareStickyRange.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/ConsumerKeyShareStickyRange.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / ConsumerKeyShareStickyRange</p><h1 id="interface-consumerkeysharestickyrange" tabindex="-1">Interface: ConsumerKeyShareStickyRange <a class="header-anchor" href="#interface-consumerkeysharestickyrange" aria-label="Permalink to &quot;Interface: ConsumerKeyShareStickyRange&quot;">​</a></h1><p>A range of key hashes.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="end" tabindex="-1">end <a class="header-anchor" href="#end" aria-label="Permalink to &quot;end&quot;">​</a></h3><blockquote><p><strong>end</strong>: <code>number</code></p></blockquote><p>The last hash, up to 65,535.</p><hr><h3 id="start" tabindex="-1">start <a class="header-anchor" href="#start" aria-label="Permalink to &quot;start&quot;">​</a></h3><blockquote><p><strong>start</strong>: <code>number</code></p></blockquote><p>The first hash, from 0.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/ConsumerKeyShareStickyRange.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ConsumerKeyShareStickyRange = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ConsumerKeyShareStickyRange as default
};
