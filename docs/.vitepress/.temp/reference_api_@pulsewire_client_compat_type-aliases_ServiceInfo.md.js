import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ServiceInfo","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/ServiceInfo.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/ServiceInfo.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/ServiceInfo.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / ServiceInfo</p><h1 id="type-alias-serviceinfo" tabindex="-1">Type Alias: ServiceInfo <a class="header-anchor" href="#type-alias-serviceinfo" aria-label="Permalink to &quot;Type Alias: ServiceInfo&quot;">​</a></h1><blockquote><p><strong>ServiceInfo</strong> = <code>string</code> | { <code>authentication?</code>: <code>Authentication</code>; <code>serviceUrl</code>: <code>string</code>; <code>tls<wbr>Trust<wbr>Certs<wbr>File<wbr>Path?</code>: <code>string</code>; }</p></blockquote><p>A cluster: its service URL, or an object with its authentication.</p><h2 id="union-members" tabindex="-1">Union Members <a class="header-anchor" href="#union-members" aria-label="Permalink to &quot;Union Members&quot;">​</a></h2><p><code>string</code></p><hr><h3 id="type-literal" tabindex="-1">Type Literal <a class="header-anchor" href="#type-literal" aria-label="Permalink to &quot;Type Literal&quot;">​</a></h3><p>{ <code>authentication?</code>: <code>Authentication</code>; <code>serviceUrl</code>: <code>string</code>; <code>tls<wbr>Trust<wbr>Certs<wbr>File<wbr>Path?</code>: <code>string</code>; }</p><h4 id="authentication" tabindex="-1">authentication? <a class="header-anchor" href="#authentication" aria-label="Permalink to &quot;authentication?&quot;">​</a></h4><blockquote><p><code>optional</code> <strong>authentication?</strong>: <code>Authentication</code></p></blockquote><p>The authentication for this cluster. Default: the client&#39;s own.</p><h4 id="serviceurl" tabindex="-1">serviceUrl <a class="header-anchor" href="#serviceurl" aria-label="Permalink to &quot;serviceUrl&quot;">​</a></h4><blockquote><p><strong>serviceUrl</strong>: <code>string</code></p></blockquote><p>The service URL of the cluster.</p><h4 id="tlstrustcertsfilepath" tabindex="-1">tlsTrustCertsFilePath? <a class="header-anchor" href="#tlstrustcertsfilepath" aria-label="Permalink to &quot;tlsTrustCertsFilePath?&quot;">​</a></h4><blockquote><p><code>optional</code> <strong>tlsTrustCertsFilePath?</strong>: <code>string</code></p></blockquote><p>A PEM file with the certificates to trust for this cluster. Default: the client&#39;s own.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/ServiceInfo.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ServiceInfo = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ServiceInfo as default
};
