import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: openTelemetry()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/opentelemetry/functions/openTelemetry.md","filePath":"reference/api/@pulsewire/client/opentelemetry/functions/openTelemetry.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/opentelemetry/functions/openTelemetry.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/opentelemetry</a> / openTelemetry</p><h1 id="function-opentelemetry" tabindex="-1">Function: openTelemetry() <a class="header-anchor" href="#function-opentelemetry" aria-label="Permalink to &quot;Function: openTelemetry()&quot;">​</a></h1><blockquote><p><strong>openTelemetry</strong>(<code>options?</code>): <a href="./../../interfaces/Telemetry"><code>Telemetry</code></a></p></blockquote><p>Reports traces and metrics to OpenTelemetry. Pass the result as the client&#39;s option <code>telemetry</code>.</p><p>Each sent message and each consumed message gets a span. The trace context is sent in the properties of the message. It is written by the registered propagator or, if none is registered, as W3C trace context (<code>traceparent</code>, <code>tracestate</code>). A context that the properties already have is kept. The metrics have the names of Pulsar&#39;s Java client and of OpenTelemetry&#39;s messaging conventions.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options? <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options?&quot;">​</a></h3><p><a href="./../interfaces/OpenTelemetryOptions"><code>OpenTelemetryOptions</code></a> = <code>{}</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../../interfaces/Telemetry"><code>Telemetry</code></a></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> client</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> new</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> PulsarClient</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({ serviceUrl, telemetry: </span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">openTelemetry</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">() });</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/opentelemetry/functions/openTelemetry.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const openTelemetry = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  openTelemetry as default
};
