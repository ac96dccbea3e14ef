import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: basicAuthentication()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/basicAuthentication.md","filePath":"reference/api/@pulsewire/client/functions/basicAuthentication.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/basicAuthentication.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / basicAuthentication</p><h1 id="function-basicauthentication" tabindex="-1">Function: basicAuthentication() <a class="header-anchor" href="#function-basicauthentication" aria-label="Permalink to &quot;Function: basicAuthentication()&quot;">​</a></h1><blockquote><p><strong>basicAuthentication</strong>(<code>options</code>): <a href="./../interfaces/Authentication"><code>Authentication</code></a></p></blockquote><p>Authenticates with a user name and a password.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options&quot;">​</a></h3><h4 id="password" tabindex="-1">password <a class="header-anchor" href="#password" aria-label="Permalink to &quot;password&quot;">​</a></h4><p><code>string</code></p><p>The password of the user.</p><h4 id="userid" tabindex="-1">userId <a class="header-anchor" href="#userid" aria-label="Permalink to &quot;userId&quot;">​</a></h4><p><code>string</code></p><p>The name of the user. Must not contain a colon.</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Authentication"><code>Authentication</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/basicAuthentication.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const basicAuthentication = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  basicAuthentication as default
};
