import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: fixedKeys()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/fixedKeys.md","filePath":"reference/api/@pulsewire/client/functions/fixedKeys.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/fixedKeys.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / fixedKeys</p><h1 id="function-fixedkeys" tabindex="-1">Function: fixedKeys() <a class="header-anchor" href="#function-fixedkeys" aria-label="Permalink to &quot;Function: fixedKeys()&quot;">​</a></h1><blockquote><p><strong>fixedKeys</strong>(<code>keys</code>): <a href="./../interfaces/CryptoKeyReader"><code>CryptoKeyReader</code></a></p></blockquote><p>Returns a key reader for a fixed set of keys.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="keys" tabindex="-1">keys <a class="header-anchor" href="#keys" aria-label="Permalink to &quot;keys&quot;">​</a></h3><p><a href="./../interfaces/FixedKeys"><code>FixedKeys</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/CryptoKeyReader"><code>CryptoKeyReader</code></a></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> cryptoKeyReader</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> fixedKeys</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({ publicKeys: { orders: publicPem }, privateKeys: { orders: privatePem } });</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/fixedKeys.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const fixedKeys = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  fixedKeys as default
};
