import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: DecommissionOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/DecommissionOptions.md","filePath":"reference/api/@pulsewire/server/interfaces/DecommissionOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/DecommissionOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / DecommissionOptions</p><h1 id="interface-decommissionoptions" tabindex="-1">Interface: DecommissionOptions <a class="header-anchor" href="#interface-decommissionoptions" aria-label="Permalink to &quot;Interface: DecommissionOptions&quot;">​</a></h1><p>Options of <code>recovery.<wbr>decommission</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="timeoutms" tabindex="-1">timeoutMs? <a class="header-anchor" href="#timeoutms" aria-label="Permalink to &quot;timeoutMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>timeoutMs?</strong>: <code>number</code></p></blockquote><p>Time limit in ms. If the bookie still stores ledgers at that time, it stays in the cluster and remains read-only. Default: no limit.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/DecommissionOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const DecommissionOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  DecommissionOptions as default
};
