import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: pageRuntime()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/msw/functions/pageRuntime.md","filePath":"reference/api/@pulsewire/server/msw/functions/pageRuntime.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/msw/functions/pageRuntime.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/msw</a> / pageRuntime</p><h1 id="function-pageruntime" tabindex="-1">Function: pageRuntime() <a class="header-anchor" href="#function-pageruntime" aria-label="Permalink to &quot;Function: pageRuntime()&quot;">​</a></h1><blockquote><p><strong>pageRuntime</strong>(<code>cluster?</code>): <a href="./../../../client/interfaces/ClientRuntime"><code>ClientRuntime</code></a></p></blockquote><p>Returns a runtime for a client whose connections msw intercepts. The client uses the cluster&#39;s clock from its creation on, and <code>explore</code> controls it. Other tests do not need this function.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="cluster" tabindex="-1">cluster? <a class="header-anchor" href="#cluster" aria-label="Permalink to &quot;cluster?&quot;">​</a></h3><p><a href="./../../testing/interfaces/TestCluster"><code>TestCluster</code></a></p><p>Needed by tests that run at the same time. Default: the latest open cluster of <code>pulsarHandlers</code>.</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../../../client/interfaces/ClientRuntime"><code>ClientRuntime</code></a></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> client</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> new</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> PulsarClient</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({ serviceUrl: </span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;wss://pulsar.example.com/ws/binary&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">, runtime: </span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">pageRuntime</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">() });</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/msw/functions/pageRuntime.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const pageRuntime = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  pageRuntime as default
};
