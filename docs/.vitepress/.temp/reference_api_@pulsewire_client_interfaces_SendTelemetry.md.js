import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SendTelemetry","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/SendTelemetry.md","filePath":"reference/api/@pulsewire/client/interfaces/SendTelemetry.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/SendTelemetry.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SendTelemetry</p><h1 id="interface-sendtelemetry" tabindex="-1">Interface: SendTelemetry <a class="header-anchor" href="#interface-sendtelemetry" aria-label="Permalink to &quot;Interface: SendTelemetry&quot;">​</a></h1><p>Receives the result of sending a message.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="ended" tabindex="-1">ended() <a class="header-anchor" href="#ended" aria-label="Permalink to &quot;ended()&quot;">​</a></h3><blockquote><p><strong>ended</strong>(<code>id</code>, <code>error?</code>, <code>seconds?</code>): <code>void</code></p></blockquote><p>Called when the message has been stored with this id. If sending failed, <code>error</code> is set instead. <code>seconds</code> is the time since the call of <code>send</code>.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="id" tabindex="-1">id <a class="header-anchor" href="#id" aria-label="Permalink to &quot;id&quot;">​</a></h5><p><a href="./../classes/MessageId"><code>MessageId</code></a> | <code>undefined</code></p><h5 id="error" tabindex="-1">error? <a class="header-anchor" href="#error" aria-label="Permalink to &quot;error?&quot;">​</a></h5><p><code>unknown</code></p><h5 id="seconds" tabindex="-1">seconds? <a class="header-anchor" href="#seconds" aria-label="Permalink to &quot;seconds?&quot;">​</a></h5><p><code>number</code></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>void</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/SendTelemetry.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SendTelemetry = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SendTelemetry as default
};
