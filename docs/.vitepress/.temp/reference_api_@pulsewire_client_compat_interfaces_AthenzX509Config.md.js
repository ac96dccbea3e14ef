import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: AthenzX509Config","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/AthenzX509Config.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/AthenzX509Config.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/AthenzX509Config.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / AthenzX509Config</p><h1 id="interface-athenzx509config" tabindex="-1">Interface: AthenzX509Config <a class="header-anchor" href="#interface-athenzx509config" aria-label="Permalink to &quot;Interface: AthenzX509Config&quot;">​</a></h1><p>Not supported. Only declared for compatibility of types.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="cacert" tabindex="-1">caCert? <a class="header-anchor" href="#cacert" aria-label="Permalink to &quot;caCert?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>caCert?</strong>: <code>string</code></p></blockquote><p>Not supported.</p><hr><h3 id="privatekey" tabindex="-1">privateKey <a class="header-anchor" href="#privatekey" aria-label="Permalink to &quot;privateKey&quot;">​</a></h3><blockquote><p><strong>privateKey</strong>: <code>string</code></p></blockquote><p>Not supported.</p><hr><h3 id="providerdomain" tabindex="-1">providerDomain <a class="header-anchor" href="#providerdomain" aria-label="Permalink to &quot;providerDomain&quot;">​</a></h3><blockquote><p><strong>providerDomain</strong>: <code>string</code></p></blockquote><p>Not supported.</p><hr><h3 id="roleheader" tabindex="-1">roleHeader? <a class="header-anchor" href="#roleheader" aria-label="Permalink to &quot;roleHeader?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>roleHeader?</strong>: <code>string</code></p></blockquote><p>Not supported.</p><hr><h3 id="x509certchain" tabindex="-1">x509CertChain <a class="header-anchor" href="#x509certchain" aria-label="Permalink to &quot;x509CertChain&quot;">​</a></h3><blockquote><p><strong>x509CertChain</strong>: <code>string</code></p></blockquote><p>Not supported.</p><hr><h3 id="ztsurl" tabindex="-1">ztsUrl <a class="header-anchor" href="#ztsurl" aria-label="Permalink to &quot;ztsUrl&quot;">​</a></h3><blockquote><p><strong>ztsUrl</strong>: <code>string</code></p></blockquote><p>Not supported.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/AthenzX509Config.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AthenzX509Config = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AthenzX509Config as default
};
