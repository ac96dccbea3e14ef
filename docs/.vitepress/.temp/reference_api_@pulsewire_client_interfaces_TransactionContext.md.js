import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TransactionContext","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/TransactionContext.md","filePath":"reference/api/@pulsewire/client/interfaces/TransactionContext.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/TransactionContext.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TransactionContext</p><h1 id="interface-transactioncontext" tabindex="-1">Interface: TransactionContext <a class="header-anchor" href="#interface-transactioncontext" aria-label="Permalink to &quot;Interface: TransactionContext&quot;">​</a></h1><p>What a handler&#39;s second argument also has with the option <code>transaction</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="transaction" tabindex="-1">transaction <a class="header-anchor" href="#transaction" aria-label="Permalink to &quot;transaction&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>transaction</strong>: <a href="./Transaction"><code>Transaction</code></a></p></blockquote><p>The transaction of this call. Pass it to each send. The consumer commits or aborts it.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/TransactionContext.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TransactionContext = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TransactionContext as default
};
