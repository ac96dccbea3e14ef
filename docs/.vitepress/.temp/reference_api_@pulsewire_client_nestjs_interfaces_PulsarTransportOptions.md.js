import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: PulsarTransportOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/nestjs/interfaces/PulsarTransportOptions.md","filePath":"reference/api/@pulsewire/client/nestjs/interfaces/PulsarTransportOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/nestjs/interfaces/PulsarTransportOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/nestjs</a> / PulsarTransportOptions</p><h1 id="interface-pulsartransportoptions" tabindex="-1">Interface: PulsarTransportOptions <a class="header-anchor" href="#interface-pulsartransportoptions" aria-label="Permalink to &quot;Interface: PulsarTransportOptions&quot;">​</a></h1><p>The options that <code>ServerPulsar</code> and <code>ClientPulsar</code> share.</p><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./ClientPulsarOptions"><code>ClientPulsarOptions</code></a></li><li><a href="./ServerPulsarOptions"><code>ServerPulsarOptions</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="client" tabindex="-1">client <a class="header-anchor" href="#client" aria-label="Permalink to &quot;client&quot;">​</a></h3><blockquote><p><strong>client</strong>: <a href="./../../interfaces/PulsarClientOptions"><code>PulsarClientOptions</code></a> | <a href="./../../interfaces/PulsarClient"><code>PulsarClient</code></a></p></blockquote><p>The options of a new client, which logs through Nest and is closed with the transport. Or an existing client, which stays open.</p><hr><h3 id="namespace" tabindex="-1">namespace? <a class="header-anchor" href="#namespace" aria-label="Permalink to &quot;namespace?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>namespace?</strong>: <code>string</code></p></blockquote><p>The namespace of patterns that name none, and of replies. Default <code>public/default</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/nestjs/interfaces/PulsarTransportOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarTransportOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarTransportOptions as default
};
