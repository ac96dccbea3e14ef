import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ClientRuntime","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/ClientRuntime.md","filePath":"reference/api/@pulsewire/client/interfaces/ClientRuntime.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/ClientRuntime.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ClientRuntime</p><h1 id="interface-clientruntime" tabindex="-1">Interface: ClientRuntime <a class="header-anchor" href="#interface-clientruntime" aria-label="Permalink to &quot;Interface: ClientRuntime&quot;">​</a></h1><p>The platform functions that a client needs. A test cluster provides them in its <code>clientOptions</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="network" tabindex="-1">network <a class="header-anchor" href="#network" aria-label="Permalink to &quot;network&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>network</strong>: <code>Network</code></p></blockquote><p>The network, through which an authentication can send HTTP requests.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/ClientRuntime.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ClientRuntime = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ClientRuntime as default
};
