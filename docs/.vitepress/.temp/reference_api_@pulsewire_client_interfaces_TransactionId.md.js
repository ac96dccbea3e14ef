import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TransactionId","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/TransactionId.md","filePath":"reference/api/@pulsewire/client/interfaces/TransactionId.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/TransactionId.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TransactionId</p><h1 id="interface-transactionid" tabindex="-1">Interface: TransactionId <a class="header-anchor" href="#interface-transactionid" aria-label="Permalink to &quot;Interface: TransactionId&quot;">​</a></h1><p>The id of a transaction.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="leastsigbits" tabindex="-1">leastSigBits <a class="header-anchor" href="#leastsigbits" aria-label="Permalink to &quot;leastSigBits&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>leastSigBits</strong>: <code>number</code></p></blockquote><p>Identifies the transaction at its coordinator.</p><hr><h3 id="mostsigbits" tabindex="-1">mostSigBits <a class="header-anchor" href="#mostsigbits" aria-label="Permalink to &quot;mostSigBits&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>mostSigBits</strong>: <code>number</code></p></blockquote><p>Identifies the transaction coordinator.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="tostring" tabindex="-1">toString() <a class="header-anchor" href="#tostring" aria-label="Permalink to &quot;toString()&quot;">​</a></h3><blockquote><p><strong>toString</strong>(): <code>string</code></p></blockquote><p>Returns <code>(most,least)</code>, as in Pulsar&#39;s tools.</p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>string</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/TransactionId.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TransactionId = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TransactionId as default
};
