import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: autoClusterFailover()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/autoClusterFailover.md","filePath":"reference/api/@pulsewire/client/functions/autoClusterFailover.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/autoClusterFailover.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / autoClusterFailover</p><h1 id="function-autoclusterfailover" tabindex="-1">Function: autoClusterFailover() <a class="header-anchor" href="#function-autoclusterfailover" aria-label="Permalink to &quot;Function: autoClusterFailover()&quot;">​</a></h1><blockquote><p><strong>autoClusterFailover</strong>(<code>options</code>): <a href="./../interfaces/ServiceUrlProvider"><code>ServiceUrlProvider</code></a></p></blockquote><p>Connects to a primary cluster, and uses a secondary one while the primary is unreachable. Pass the result as the client&#39;s option <code>serviceUrlProvider</code>.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options&quot;">​</a></h3><p><a href="./../interfaces/AutoClusterFailoverOptions"><code>Auto<wbr>Cluster<wbr>Failover<wbr>Options</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/ServiceUrlProvider"><code>ServiceUrlProvider</code></a></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> serviceUrlProvider</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> autoClusterFailover</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">  primary: </span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;pulsar://east:6650&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">,</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">  secondaries: [</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;pulsar://west:6650&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">],</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">});</span></span>
<span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> client</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> new</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> PulsarClient</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({ serviceUrlProvider });</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/autoClusterFailover.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const autoClusterFailover = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  autoClusterFailover as default
};
