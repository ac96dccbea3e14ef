import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Class: AuthenticationOauth2","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationOauth2.md","filePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationOauth2.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/classes/AuthenticationOauth2.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / AuthenticationOauth2</p><h1 id="class-authenticationoauth2" tabindex="-1">Class: AuthenticationOauth2 <a class="header-anchor" href="#class-authenticationoauth2" aria-label="Permalink to &quot;Class: AuthenticationOauth2&quot;">​</a></h1><p>Authenticates with OAuth 2.0 client credentials.</p><h2 id="constructors" tabindex="-1">Constructors <a class="header-anchor" href="#constructors" aria-label="Permalink to &quot;Constructors&quot;">​</a></h2><h3 id="constructor" tabindex="-1">Constructor <a class="header-anchor" href="#constructor" aria-label="Permalink to &quot;Constructor&quot;">​</a></h3><blockquote><p><strong>new AuthenticationOauth2</strong>(<code>params</code>): <code>AuthenticationOauth2</code></p></blockquote><p>Creates an authentication from the client&#39;s credentials.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="params" tabindex="-1">params <a class="header-anchor" href="#params" aria-label="Permalink to &quot;params&quot;">​</a></h5><p><a href="./../interfaces/Oauth2Params"><code>Oauth2Params</code></a></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>AuthenticationOauth2</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/classes/AuthenticationOauth2.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AuthenticationOauth2 = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AuthenticationOauth2 as default
};
