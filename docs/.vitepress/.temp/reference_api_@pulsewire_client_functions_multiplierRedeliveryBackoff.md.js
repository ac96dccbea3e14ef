import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: multiplierRedeliveryBackoff()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/multiplierRedeliveryBackoff.md","filePath":"reference/api/@pulsewire/client/functions/multiplierRedeliveryBackoff.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/multiplierRedeliveryBackoff.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / multiplierRedeliveryBackoff</p><h1 id="function-multiplierredeliverybackoff" tabindex="-1">Function: multiplierRedeliveryBackoff() <a class="header-anchor" href="#function-multiplierredeliverybackoff" aria-label="Permalink to &quot;Function: multiplierRedeliveryBackoff()&quot;">​</a></h1><blockquote><p><strong>multiplierRedeliveryBackoff</strong>(<code>options?</code>): <a href="./../type-aliases/RedeliveryBackoff"><code>RedeliveryBackoff</code></a></p></blockquote><p>Returns a backoff whose delay grows by a factor with each redelivery. Throws <code>Invalid<wbr>Configuration<wbr>Error</code> for an invalid option.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options? <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options?&quot;">​</a></h3><p><a href="./../interfaces/MultiplierBackoffOptions"><code>Multiplier<wbr>Backoff<wbr>Options</code></a> = <code>{}</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../type-aliases/RedeliveryBackoff"><code>RedeliveryBackoff</code></a></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">await</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;"> client.</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">subscribe</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">  topic: </span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;orders&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">,</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">  subscription: </span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;billing&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">,</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">  type: </span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;Shared&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">,</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">  negativeAckRedeliveryBackoff: </span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">multiplierRedeliveryBackoff</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({ minDelayMs: </span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;">500</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">, maxDelayMs: </span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;">60_000</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;"> }),</span></span>
<span class="line"><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">});</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/multiplierRedeliveryBackoff.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const multiplierRedeliveryBackoff = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  multiplierRedeliveryBackoff as default
};
