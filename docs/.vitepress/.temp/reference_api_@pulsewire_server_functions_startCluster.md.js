import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: startCluster()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/functions/startCluster.md","filePath":"reference/api/@pulsewire/server/functions/startCluster.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/functions/startCluster.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / startCluster</p><h1 id="function-startcluster" tabindex="-1">Function: startCluster() <a class="header-anchor" href="#function-startcluster" aria-label="Permalink to &quot;Function: startCluster()&quot;">​</a></h1><blockquote><p><strong>startCluster</strong>(<code>options?</code>): <code>Promise</code>&lt;<a href="./../interfaces/Cluster"><code>Cluster</code></a>&gt;</p></blockquote><p>Starts a Pulsar cluster in this process. Resolves when clients can connect.</p><p>Rejects with:</p><ul><li>a <code>TypeError</code> for an invalid option or setting,</li><li>a <code>NetworkError</code> <code>AddressInUse</code> if a port is in use,</li><li>a <code>StorageError</code> if <code>dataDir</code> is in use, cannot be read, or contains other data.</li></ul><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options? <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options?&quot;">​</a></h3><p><a href="./../interfaces/ClusterOptions"><code>ClusterOptions</code></a> = <code>{}</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>Promise</code>&lt;<a href="./../interfaces/Cluster"><code>Cluster</code></a>&gt;</p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">await using</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> cluster</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> await</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> startCluster</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">();</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">console.</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">log</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(cluster.serviceUrl);</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/functions/startCluster.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const startCluster = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  startCluster as default
};
