import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: BookKeeperErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/BookKeeperErrorCode.md","filePath":"reference/api/@pulsewire/server/type-aliases/BookKeeperErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/BookKeeperErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / BookKeeperErrorCode</p><h1 id="type-alias-bookkeepererrorcode" tabindex="-1">Type Alias: BookKeeperErrorCode <a class="header-anchor" href="#type-alias-bookkeepererrorcode" aria-label="Permalink to &quot;Type Alias: BookKeeperErrorCode&quot;">​</a></h1><blockquote><p><strong>BookKeeperErrorCode</strong> = <code>&quot;InvalidQuorum&quot;</code> | <code>&quot;NotEnoughBookies&quot;</code> | <code>&quot;NoSuchLedger&quot;</code> | <code>&quot;NoSuchEntry&quot;</code> | <code>&quot;LedgerFenced&quot;</code> | <code>&quot;LedgerClosed&quot;</code> | <code>&quot;AddQuorumTimeout&quot;</code> | <code>&quot;DigestMismatch&quot;</code> | <code>&quot;ReadFailed&quot;</code> | <code>&quot;RecoveryFailed&quot;</code> | <code>&quot;ReplicationFailed&quot;</code> | <code>&quot;DecommissionFailed&quot;</code> | <code>&quot;Metadata<wbr>Unavailable&quot;</code> | <code>&quot;ClientClosed&quot;</code></p></blockquote><p>The reason for a <code>BookKeeperError</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/BookKeeperErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BookKeeperErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BookKeeperErrorCode as default
};
