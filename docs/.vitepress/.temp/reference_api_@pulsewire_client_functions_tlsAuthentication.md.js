import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: tlsAuthentication()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/tlsAuthentication.md","filePath":"reference/api/@pulsewire/client/functions/tlsAuthentication.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/tlsAuthentication.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / tlsAuthentication</p><h1 id="function-tlsauthentication" tabindex="-1">Function: tlsAuthentication() <a class="header-anchor" href="#function-tlsauthentication" aria-label="Permalink to &quot;Function: tlsAuthentication()&quot;">​</a></h1><blockquote><p><strong>tlsAuthentication</strong>(<code>options</code>): <a href="./../interfaces/Authentication"><code>Authentication</code></a></p></blockquote><p>Authenticates with a TLS client certificate. Needs a <code>pulsar+ssl://</code> or <code>https://</code> service URL. While a renewal leaves the files unusable, the last good pair stays in use.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options&quot;">​</a></h3><p><a href="./../interfaces/TlsAuthenticationOptions"><code>Tls<wbr>Authentication<wbr>Options</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Authentication"><code>Authentication</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/tlsAuthentication.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const tlsAuthentication = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  tlsAuthentication as default
};
