import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TransactionalOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/TransactionalOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/TransactionalOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/TransactionalOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TransactionalOptions</p><h1 id="interface-transactionaloptions" tabindex="-1">Interface: TransactionalOptions <a class="header-anchor" href="#interface-transactionaloptions" aria-label="Permalink to &quot;Interface: TransactionalOptions&quot;">​</a></h1><p>The option that makes <code>run</code> and <code>runBatches</code> call their handler in a transaction.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="transaction" tabindex="-1">transaction <a class="header-anchor" href="#transaction" aria-label="Permalink to &quot;transaction&quot;">​</a></h3><blockquote><p><strong>transaction</strong>: <code>true</code> | <a href="./TransactionOptions"><code>TransactionOptions</code></a></p></blockquote><p>Starts a transaction for each call. If the handler succeeds, its messages are acknowledged in the transaction, which is then committed. Otherwise it is aborted. Its <code>timeoutMs</code> is also a time limit of the call. After a crash, readers of its topics wait until that time has passed.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/TransactionalOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TransactionalOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TransactionalOptions as default
};
