import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ServiceUrlProvider","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/ServiceUrlProvider.md","filePath":"reference/api/@pulsewire/client/interfaces/ServiceUrlProvider.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/ServiceUrlProvider.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ServiceUrlProvider</p><h1 id="interface-serviceurlprovider" tabindex="-1">Interface: ServiceUrlProvider <a class="header-anchor" href="#interface-serviceurlprovider" aria-label="Permalink to &quot;Interface: ServiceUrlProvider&quot;">​</a></h1><p>Decides which cluster a client uses. Each client needs its own provider.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="initial" tabindex="-1">initial <a class="header-anchor" href="#initial" aria-label="Permalink to &quot;initial&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>initial</strong>: <a href="./ServiceChoice"><code>ServiceChoice</code></a></p></blockquote><p>The cluster to start with.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="close" tabindex="-1">close() <a class="header-anchor" href="#close" aria-label="Permalink to &quot;close()&quot;">​</a></h3><blockquote><p><strong>close</strong>(): <code>void</code></p></blockquote><p>Called when the client is closed. Must stop all timers and requests.</p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>void</code></p><hr><h3 id="start" tabindex="-1">start() <a class="header-anchor" href="#start" aria-label="Permalink to &quot;start()&quot;">​</a></h3><blockquote><p><strong>start</strong>(<code>control</code>): <code>void</code></p></blockquote><p>Called once, while the client is being created. Must not open connections synchronously.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="control" tabindex="-1">control <a class="header-anchor" href="#control" aria-label="Permalink to &quot;control&quot;">​</a></h5><p><a href="./ServiceUrlControl"><code>ServiceUrlControl</code></a></p><h4 id="returns-1" tabindex="-1">Returns <a class="header-anchor" href="#returns-1" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>void</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/ServiceUrlProvider.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ServiceUrlProvider = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ServiceUrlProvider as default
};
