import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: TransactionState","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/TransactionState.md","filePath":"reference/api/@pulsewire/client/type-aliases/TransactionState.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/TransactionState.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TransactionState</p><h1 id="type-alias-transactionstate" tabindex="-1">Type Alias: TransactionState <a class="header-anchor" href="#type-alias-transactionstate" aria-label="Permalink to &quot;Type Alias: TransactionState&quot;">​</a></h1><blockquote><p><strong>TransactionState</strong> = <code>&quot;OPEN&quot;</code> | <code>&quot;COMMITTING&quot;</code> | <code>&quot;ABORTING&quot;</code> | <code>&quot;COMMITTED&quot;</code> | <code>&quot;ABORTED&quot;</code> | <code>&quot;TIMED_OUT&quot;</code> | <code>&quot;ERROR&quot;</code></p></blockquote><p>The state of a transaction. <code>COMMITTED</code>, <code>ABORTED</code>, <code>TIMED_OUT</code> and <code>ERROR</code> are final.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/TransactionState.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TransactionState = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TransactionState as default
};
