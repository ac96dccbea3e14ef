import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Class: AuthenticationTls","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationTls.md","filePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationTls.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/classes/AuthenticationTls.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / AuthenticationTls</p><h1 id="class-authenticationtls" tabindex="-1">Class: AuthenticationTls <a class="header-anchor" href="#class-authenticationtls" aria-label="Permalink to &quot;Class: AuthenticationTls&quot;">​</a></h1><p>Authenticates with a TLS client certificate.</p><h2 id="constructors" tabindex="-1">Constructors <a class="header-anchor" href="#constructors" aria-label="Permalink to &quot;Constructors&quot;">​</a></h2><h3 id="constructor" tabindex="-1">Constructor <a class="header-anchor" href="#constructor" aria-label="Permalink to &quot;Constructor&quot;">​</a></h3><blockquote><p><strong>new AuthenticationTls</strong>(<code>params</code>): <code>AuthenticationTls</code></p></blockquote><p>Creates an authentication from the paths of a PEM certificate and its private key.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="params" tabindex="-1">params <a class="header-anchor" href="#params" aria-label="Permalink to &quot;params&quot;">​</a></h5><h6 id="certificatepath" tabindex="-1">certificatePath <a class="header-anchor" href="#certificatepath" aria-label="Permalink to &quot;certificatePath&quot;">​</a></h6><p><code>string</code></p><p>A PEM file with the certificate.</p><h6 id="privatekeypath" tabindex="-1">privateKeyPath <a class="header-anchor" href="#privatekeypath" aria-label="Permalink to &quot;privateKeyPath&quot;">​</a></h6><p><code>string</code></p><p>A PEM file with the private key.</p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>AuthenticationTls</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/classes/AuthenticationTls.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AuthenticationTls = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AuthenticationTls as default
};
