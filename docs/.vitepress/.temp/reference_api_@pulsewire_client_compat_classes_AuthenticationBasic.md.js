import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Class: AuthenticationBasic","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationBasic.md","filePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationBasic.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/classes/AuthenticationBasic.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / AuthenticationBasic</p><h1 id="class-authenticationbasic" tabindex="-1">Class: AuthenticationBasic <a class="header-anchor" href="#class-authenticationbasic" aria-label="Permalink to &quot;Class: AuthenticationBasic&quot;">​</a></h1><p>Authenticates with a user name and a password.</p><h2 id="constructors" tabindex="-1">Constructors <a class="header-anchor" href="#constructors" aria-label="Permalink to &quot;Constructors&quot;">​</a></h2><h3 id="constructor" tabindex="-1">Constructor <a class="header-anchor" href="#constructor" aria-label="Permalink to &quot;Constructor&quot;">​</a></h3><blockquote><p><strong>new AuthenticationBasic</strong>(<code>params</code>): <code>AuthenticationBasic</code></p></blockquote><p>Creates an authentication from a user name and a password.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="params" tabindex="-1">params <a class="header-anchor" href="#params" aria-label="Permalink to &quot;params&quot;">​</a></h5><h6 id="password" tabindex="-1">password <a class="header-anchor" href="#password" aria-label="Permalink to &quot;password&quot;">​</a></h6><p><code>string</code></p><p>The password of the user.</p><h6 id="username" tabindex="-1">username <a class="header-anchor" href="#username" aria-label="Permalink to &quot;username&quot;">​</a></h6><p><code>string</code></p><p>The name of the user.</p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>AuthenticationBasic</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/classes/AuthenticationBasic.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AuthenticationBasic = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AuthenticationBasic as default
};
