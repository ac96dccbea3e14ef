import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: OpenTelemetryOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/opentelemetry/interfaces/OpenTelemetryOptions.md","filePath":"reference/api/@pulsewire/client/opentelemetry/interfaces/OpenTelemetryOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/opentelemetry/interfaces/OpenTelemetryOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/opentelemetry</a> / OpenTelemetryOptions</p><h1 id="interface-opentelemetryoptions" tabindex="-1">Interface: OpenTelemetryOptions <a class="header-anchor" href="#interface-opentelemetryoptions" aria-label="Permalink to &quot;Interface: OpenTelemetryOptions&quot;">​</a></h1><p>Options of <code>openTelemetry</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="meterprovider" tabindex="-1">meterProvider? <a class="header-anchor" href="#meterprovider" aria-label="Permalink to &quot;meterProvider?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>meterProvider?</strong>: <code>false</code> | <code>MeterProvider</code></p></blockquote><p>Creates the metrics. <code>false</code> disables them. Default: the provider registered with OpenTelemetry&#39;s API.</p><hr><h3 id="tracerprovider" tabindex="-1">tracerProvider? <a class="header-anchor" href="#tracerprovider" aria-label="Permalink to &quot;tracerProvider?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>tracerProvider?</strong>: <code>false</code> | <code>TracerProvider</code></p></blockquote><p>Creates the spans. <code>false</code> disables tracing. Default: the provider registered with OpenTelemetry&#39;s API.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/opentelemetry/interfaces/OpenTelemetryOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const OpenTelemetryOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  OpenTelemetryOptions as default
};
