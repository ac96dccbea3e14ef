import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ClientCertificate","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/ClientCertificate.md","filePath":"reference/api/@pulsewire/client/interfaces/ClientCertificate.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/ClientCertificate.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ClientCertificate</p><h1 id="interface-clientcertificate" tabindex="-1">Interface: ClientCertificate <a class="header-anchor" href="#interface-clientcertificate" aria-label="Permalink to &quot;Interface: ClientCertificate&quot;">​</a></h1><p>A client certificate and its private key.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="cert" tabindex="-1">cert <a class="header-anchor" href="#cert" aria-label="Permalink to &quot;cert&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>cert</strong>: <code>string</code></p></blockquote><p>The certificate as PEM text.</p><hr><h3 id="key" tabindex="-1">key <a class="header-anchor" href="#key" aria-label="Permalink to &quot;key&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>key</strong>: <code>string</code></p></blockquote><p>The private key as PEM text.</p><hr><h3 id="passphrase" tabindex="-1">passphrase? <a class="header-anchor" href="#passphrase" aria-label="Permalink to &quot;passphrase?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>passphrase?</strong>: <code>string</code></p></blockquote><p>The passphrase, if the key is encrypted.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/ClientCertificate.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ClientCertificate = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ClientCertificate as default
};
