import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Variable: PulsarClient","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/variables/PulsarClient.md","filePath":"reference/api/@pulsewire/client/variables/PulsarClient.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/variables/PulsarClient.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / PulsarClient</p><h1 id="variable-pulsarclient" tabindex="-1">Variable: PulsarClient <a class="header-anchor" href="#variable-pulsarclient" aria-label="Permalink to &quot;Variable: PulsarClient&quot;">​</a></h1><blockquote><p><strong>PulsarClient</strong>: {new (<code>options</code>): <a href="./../interfaces/PulsarClient"><code>PulsarClient</code></a>; <code>prototype</code>: <a href="./../interfaces/PulsarClient"><code>PulsarClient</code></a>; }</p></blockquote><p>A client of a Pulsar cluster.</p><h2 id="type-declaration" tabindex="-1">Type Declaration <a class="header-anchor" href="#type-declaration" aria-label="Permalink to &quot;Type Declaration&quot;">​</a></h2><p>Creates a client, which connects on first use. Throws a <code>PulsarError</code> for an invalid option.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options&quot;">​</a></h3><p><a href="./../interfaces/PulsarClientOptions"><code>PulsarClientOptions</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/PulsarClient"><code>PulsarClient</code></a></p><h3 id="prototype" tabindex="-1">prototype <a class="header-anchor" href="#prototype" aria-label="Permalink to &quot;prototype&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>prototype</strong>: <a href="./../interfaces/PulsarClient"><code>PulsarClient</code></a></p></blockquote><p>The prototype of all clients, so that tests can mock their methods.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/variables/PulsarClient.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarClient = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarClient as default
};
