import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: tokenFileAuthentication()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/tokenFileAuthentication.md","filePath":"reference/api/@pulsewire/client/functions/tokenFileAuthentication.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/tokenFileAuthentication.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / tokenFileAuthentication</p><h1 id="function-tokenfileauthentication" tabindex="-1">Function: tokenFileAuthentication() <a class="header-anchor" href="#function-tokenfileauthentication" aria-label="Permalink to &quot;Function: tokenFileAuthentication()&quot;">​</a></h1><blockquote><p><strong>tokenFileAuthentication</strong>(<code>path</code>): <a href="./../interfaces/Authentication"><code>Authentication</code></a></p></blockquote><p>Authenticates with a token in a file, given as a path or a <code>file:</code> URL. The file is read each time a token is needed, so the token can be replaced.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="path" tabindex="-1">path <a class="header-anchor" href="#path" aria-label="Permalink to &quot;path&quot;">​</a></h3><p><code>string</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Authentication"><code>Authentication</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/tokenFileAuthentication.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const tokenFileAuthentication = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  tokenFileAuthentication as default
};
