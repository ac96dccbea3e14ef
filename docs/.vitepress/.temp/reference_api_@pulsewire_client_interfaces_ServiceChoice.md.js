import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ServiceChoice","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/ServiceChoice.md","filePath":"reference/api/@pulsewire/client/interfaces/ServiceChoice.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/ServiceChoice.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ServiceChoice</p><h1 id="interface-servicechoice" tabindex="-1">Interface: ServiceChoice <a class="header-anchor" href="#interface-servicechoice" aria-label="Permalink to &quot;Interface: ServiceChoice&quot;">​</a></h1><p>A cluster to connect to.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="authentication" tabindex="-1">authentication? <a class="header-anchor" href="#authentication" aria-label="Permalink to &quot;authentication?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>authentication?</strong>: <a href="./Authentication"><code>Authentication</code></a></p></blockquote><p>The authentication for this cluster. Default: the client&#39;s own.</p><hr><h3 id="serviceurl" tabindex="-1">serviceUrl <a class="header-anchor" href="#serviceurl" aria-label="Permalink to &quot;serviceUrl&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>serviceUrl</strong>: <code>string</code></p></blockquote><p>The service URL of the cluster.</p><hr><h3 id="tls" tabindex="-1">tls? <a class="header-anchor" href="#tls" aria-label="Permalink to &quot;tls?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>tls?</strong>: <a href="./ClientTlsOptions"><code>ClientTlsOptions</code></a></p></blockquote><p>Certificates and checks for this cluster. Default: the client&#39;s own.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/ServiceChoice.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ServiceChoice = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ServiceChoice as default
};
