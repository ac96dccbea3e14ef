import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Class: AuthenticationAthenz","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationAthenz.md","filePath":"reference/api/@pulsewire/client/compat/classes/AuthenticationAthenz.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/classes/AuthenticationAthenz.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / AuthenticationAthenz</p><h1 id="class-authenticationathenz" tabindex="-1">Class: AuthenticationAthenz <a class="header-anchor" href="#class-authenticationathenz" aria-label="Permalink to &quot;Class: AuthenticationAthenz&quot;">​</a></h1><p>Not supported: its constructor throws.</p><h2 id="constructors" tabindex="-1">Constructors <a class="header-anchor" href="#constructors" aria-label="Permalink to &quot;Constructors&quot;">​</a></h2><h3 id="constructor" tabindex="-1">Constructor <a class="header-anchor" href="#constructor" aria-label="Permalink to &quot;Constructor&quot;">​</a></h3><blockquote><p><strong>new AuthenticationAthenz</strong>(<code>_params</code>): <code>AuthenticationAthenz</code></p></blockquote><p>Always throws.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="params" tabindex="-1">_params <a class="header-anchor" href="#params" aria-label="Permalink to &quot;\\_params&quot;">​</a></h5><p><code>string</code> | <a href="./../interfaces/AthenzConfig"><code>AthenzConfig</code></a> | <a href="./../interfaces/AthenzX509Config"><code>AthenzX509Config</code></a></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>AuthenticationAthenz</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/classes/AuthenticationAthenz.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AuthenticationAthenz = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AuthenticationAthenz as default
};
