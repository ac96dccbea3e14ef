import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Subscribing","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/interfaces/Subscribing.md","filePath":"reference/api/@pulsewire/client/rxjs/interfaces/Subscribing.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/interfaces/Subscribing.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/rxjs</a> / Subscribing</p><h1 id="interface-subscribing" tabindex="-1">Interface: Subscribing <a class="header-anchor" href="#interface-subscribing" aria-label="Permalink to &quot;Interface: Subscribing&quot;">​</a></h1><p>An object that can subscribe, such as a <code>PulsarClient</code>.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="subscribe" tabindex="-1">subscribe() <a class="header-anchor" href="#subscribe" aria-label="Permalink to &quot;subscribe()&quot;">​</a></h3><blockquote><p><strong>subscribe</strong>&lt;<code>T</code>&gt;(<code>options</code>): <code>Promise</code>&lt;<a href="./../../interfaces/Consumer"><code>Consumer</code></a>&lt;<code>T</code>&gt;&gt;</p></blockquote><p>Subscribes to one or more topics.</p><h4 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h4><h5 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h5><p><code>T</code> = <code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="options" tabindex="-1">options <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options&quot;">​</a></h5><p><a href="./../../interfaces/ConsumerOptions"><code>ConsumerOptions</code></a>&lt;<code>T</code>&gt;</p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>Promise</code>&lt;<a href="./../../interfaces/Consumer"><code>Consumer</code></a>&lt;<code>T</code>&gt;&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/interfaces/Subscribing.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Subscribing = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Subscribing as default
};
