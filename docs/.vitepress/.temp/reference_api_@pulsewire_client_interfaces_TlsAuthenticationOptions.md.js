import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TlsAuthenticationOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/TlsAuthenticationOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/TlsAuthenticationOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/TlsAuthenticationOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TlsAuthenticationOptions</p><h1 id="interface-tlsauthenticationoptions" tabindex="-1">Interface: TlsAuthenticationOptions <a class="header-anchor" href="#interface-tlsauthenticationoptions" aria-label="Permalink to &quot;Interface: TlsAuthenticationOptions&quot;">​</a></h1><p>Options of <code>tlsAuthentication</code>: either the certificate and the key themselves, or the paths of both files.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="certificate" tabindex="-1">certificate? <a class="header-anchor" href="#certificate" aria-label="Permalink to &quot;certificate?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>certificate?</strong>: <code>string</code> | <code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;</p></blockquote><p>The client certificate in PEM format, with any intermediate certificates.</p><hr><h3 id="certificatepath" tabindex="-1">certificatePath? <a class="header-anchor" href="#certificatepath" aria-label="Permalink to &quot;certificatePath?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>certificatePath?</strong>: <code>string</code></p></blockquote><p>The path of a file with the certificate. The file is read for each connection.</p><hr><h3 id="passphrase" tabindex="-1">passphrase? <a class="header-anchor" href="#passphrase" aria-label="Permalink to &quot;passphrase?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>passphrase?</strong>: <code>string</code></p></blockquote><p>The passphrase, if the private key is encrypted.</p><hr><h3 id="privatekey" tabindex="-1">privateKey? <a class="header-anchor" href="#privatekey" aria-label="Permalink to &quot;privateKey?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>privateKey?</strong>: <code>string</code> | <code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;</p></blockquote><p>The private key in PEM format.</p><hr><h3 id="privatekeypath" tabindex="-1">privateKeyPath? <a class="header-anchor" href="#privatekeypath" aria-label="Permalink to &quot;privateKeyPath?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>privateKeyPath?</strong>: <code>string</code></p></blockquote><p>The path of a file with the private key. The file is read for each connection.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/TlsAuthenticationOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TlsAuthenticationOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TlsAuthenticationOptions as default
};
