import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: AuthenticationOutcome","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/AuthenticationOutcome.md","filePath":"reference/api/@pulsewire/server/type-aliases/AuthenticationOutcome.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/AuthenticationOutcome.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / AuthenticationOutcome</p><h1 id="type-alias-authenticationoutcome" tabindex="-1">Type Alias: AuthenticationOutcome <a class="header-anchor" href="#type-alias-authenticationoutcome" aria-label="Permalink to &quot;Type Alias: AuthenticationOutcome&quot;">​</a></h1><blockquote><p><strong>AuthenticationOutcome</strong> = <code>string</code> | <a href="./../interfaces/Authentication"><code>Authentication</code></a> | { <code>challenge</code>: <code>Uint8Array</code>; }</p></blockquote><p>The result of an authentication: the client&#39;s role, the role with an expiry time, or a challenge that the client has to answer first.</p><h2 id="union-members" tabindex="-1">Union Members <a class="header-anchor" href="#union-members" aria-label="Permalink to &quot;Union Members&quot;">​</a></h2><p><code>string</code></p><hr><p><a href="./../interfaces/Authentication"><code>Authentication</code></a></p><hr><h3 id="type-literal" tabindex="-1">Type Literal <a class="header-anchor" href="#type-literal" aria-label="Permalink to &quot;Type Literal&quot;">​</a></h3><p>{ <code>challenge</code>: <code>Uint8Array</code>; }</p><h4 id="challenge" tabindex="-1">challenge <a class="header-anchor" href="#challenge" aria-label="Permalink to &quot;challenge&quot;">​</a></h4><blockquote><p><strong>challenge</strong>: <code>Uint8Array</code></p></blockquote><p>Data that the client receives with AUTH_CHALLENGE.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/AuthenticationOutcome.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AuthenticationOutcome = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AuthenticationOutcome as default
};
