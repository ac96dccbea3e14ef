import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: BrokerInfo","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/BrokerInfo.md","filePath":"reference/api/@pulsewire/server/interfaces/BrokerInfo.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/BrokerInfo.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / BrokerInfo</p><h1 id="interface-brokerinfo" tabindex="-1">Interface: BrokerInfo <a class="header-anchor" href="#interface-brokerinfo" aria-label="Permalink to &quot;Interface: BrokerInfo&quot;">​</a></h1><p>A broker of a cluster.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="settings" tabindex="-1">settings <a class="header-anchor" href="#settings" aria-label="Permalink to &quot;settings&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>settings</strong>: <a href="./BrokerSettings"><code>BrokerSettings</code></a></p></blockquote><p>The settings that the broker uses.</p><hr><h3 id="urls" tabindex="-1">urls <a class="header-anchor" href="#urls" aria-label="Permalink to &quot;urls&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>urls</strong>: <a href="./BrokerUrls"><code>BrokerUrls</code></a></p></blockquote><p>The addresses that the broker listens on.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="close" tabindex="-1">close() <a class="header-anchor" href="#close" aria-label="Permalink to &quot;close()&quot;">​</a></h3><blockquote><p><strong>close</strong>(): <code>Promise</code>&lt;<code>void</code>&gt;</p></blockquote><p>Hands the broker&#39;s topics over to the other brokers, and leaves the cluster.</p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>Promise</code>&lt;<code>void</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/BrokerInfo.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BrokerInfo = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BrokerInfo as default
};
