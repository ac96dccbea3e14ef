import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: contextOf()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/opentelemetry/functions/contextOf.md","filePath":"reference/api/@pulsewire/client/opentelemetry/functions/contextOf.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/opentelemetry/functions/contextOf.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/opentelemetry</a> / contextOf</p><h1 id="function-contextof" tabindex="-1">Function: contextOf() <a class="header-anchor" href="#function-contextof" aria-label="Permalink to &quot;Function: contextOf()&quot;">​</a></h1><blockquote><p><strong>contextOf</strong>(<code>message</code>): <code>Context</code></p></blockquote><p>Returns the OpenTelemetry context for work on a message. Spans created in it are children of the message&#39;s <code>process</code> span, which belongs to the trace of the sender. If the client has no <code>openTelemetry()</code>, returns the sender&#39;s context.</p><p>The context is read from the message&#39;s properties by the registered propagator or, without one, as W3C trace context.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="message" tabindex="-1">message <a class="header-anchor" href="#message" aria-label="Permalink to &quot;message&quot;">​</a></h3><p><a href="./../../interfaces/Message"><code>Message</code></a>&lt;<code>unknown</code>&gt;</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>Context</code></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">await</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;"> context.</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">with</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">contextOf</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(message), () </span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">=&gt;</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> handle</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(message));</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/opentelemetry/functions/contextOf.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const contextOf = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  contextOf as default
};
