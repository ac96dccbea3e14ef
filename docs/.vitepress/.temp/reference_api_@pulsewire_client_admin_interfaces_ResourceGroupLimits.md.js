import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ResourceGroupLimits","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/ResourceGroupLimits.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/ResourceGroupLimits.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/ResourceGroupLimits.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / ResourceGroupLimits</p><h1 id="interface-resourcegrouplimits" tabindex="-1">Interface: ResourceGroupLimits <a class="header-anchor" href="#interface-resourcegrouplimits" aria-label="Permalink to &quot;Interface: ResourceGroupLimits&quot;">​</a></h1><p>The rates that the namespaces of a resource group share. -1 means no limit.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="dispatchrateinbytes" tabindex="-1">dispatchRateInBytes <a class="header-anchor" href="#dispatchrateinbytes" aria-label="Permalink to &quot;dispatchRateInBytes&quot;">​</a></h3><blockquote><p><strong>dispatchRateInBytes</strong>: <code>number</code></p></blockquote><p>Maximum number of bytes per second that consumers receive.</p><hr><h3 id="dispatchrateinmsgs" tabindex="-1">dispatchRateInMsgs <a class="header-anchor" href="#dispatchrateinmsgs" aria-label="Permalink to &quot;dispatchRateInMsgs&quot;">​</a></h3><blockquote><p><strong>dispatchRateInMsgs</strong>: <code>number</code></p></blockquote><p>Maximum number of messages per second that consumers receive.</p><hr><h3 id="publishrateinbytes" tabindex="-1">publishRateInBytes <a class="header-anchor" href="#publishrateinbytes" aria-label="Permalink to &quot;publishRateInBytes&quot;">​</a></h3><blockquote><p><strong>publishRateInBytes</strong>: <code>number</code></p></blockquote><p>Maximum number of bytes per second that producers send.</p><hr><h3 id="publishrateinmsgs" tabindex="-1">publishRateInMsgs <a class="header-anchor" href="#publishrateinmsgs" aria-label="Permalink to &quot;publishRateInMsgs&quot;">​</a></h3><blockquote><p><strong>publishRateInMsgs</strong>: <code>number</code></p></blockquote><p>Maximum number of messages per second that producers send.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/ResourceGroupLimits.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ResourceGroupLimits = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ResourceGroupLimits as default
};
