import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: tokenAuthentication()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/tokenAuthentication.md","filePath":"reference/api/@pulsewire/client/functions/tokenAuthentication.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/tokenAuthentication.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / tokenAuthentication</p><h1 id="function-tokenauthentication" tabindex="-1">Function: tokenAuthentication() <a class="header-anchor" href="#function-tokenauthentication" aria-label="Permalink to &quot;Function: tokenAuthentication()&quot;">​</a></h1><blockquote><p><strong>tokenAuthentication</strong>(<code>token</code>): <a href="./../interfaces/Authentication"><code>Authentication</code></a></p></blockquote><p>Authenticates with a token (JWT). If <code>token</code> is a function, it is called each time a token is needed. White space around the token is removed, such as the newline at the end of a file.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="token" tabindex="-1">token <a class="header-anchor" href="#token" aria-label="Permalink to &quot;token&quot;">​</a></h3><p><code>string</code> | (() =&gt; <code>string</code> | <code>Promise</code>&lt;<code>string</code>&gt;)</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Authentication"><code>Authentication</code></a></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> client</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> new</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> PulsarClient</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({ serviceUrl, authentication: </span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">tokenAuthentication</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(process.env.</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;">PULSAR_TOKEN</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">) });</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/tokenAuthentication.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const tokenAuthentication = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  tokenAuthentication as default
};
