import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: UnderReplicatedLedger","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/UnderReplicatedLedger.md","filePath":"reference/api/@pulsewire/server/interfaces/UnderReplicatedLedger.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/UnderReplicatedLedger.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / UnderReplicatedLedger</p><h1 id="interface-underreplicatedledger" tabindex="-1">Interface: UnderReplicatedLedger <a class="header-anchor" href="#interface-underreplicatedledger" aria-label="Permalink to &quot;Interface: UnderReplicatedLedger&quot;">​</a></h1><p>A ledger that has fewer copies than its write quorum requires.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="leavingreplicas" tabindex="-1">leavingReplicas <a class="header-anchor" href="#leavingreplicas" aria-label="Permalink to &quot;leavingReplicas&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>leavingReplicas</strong>: readonly <code>string</code>[]</p></blockquote><p>Ids of the bookies that are being decommissioned and still have copies.</p><hr><h3 id="ledgerid" tabindex="-1">ledgerId <a class="header-anchor" href="#ledgerid" aria-label="Permalink to &quot;ledgerId&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>ledgerId</strong>: <code>number</code></p></blockquote><p>The ledger&#39;s id in BookKeeper.</p><hr><h3 id="missingreplicas" tabindex="-1">missingReplicas <a class="header-anchor" href="#missingreplicas" aria-label="Permalink to &quot;missingReplicas&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>missingReplicas</strong>: readonly <code>string</code>[]</p></blockquote><p>Ids of the bookies that have lost their copies.</p><hr><h3 id="replicating" tabindex="-1">replicating <a class="header-anchor" href="#replicating" aria-label="Permalink to &quot;replicating&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>replicating</strong>: <code>boolean</code></p></blockquote><p>Whether a worker is copying the ledger now.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/UnderReplicatedLedger.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const UnderReplicatedLedger = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  UnderReplicatedLedger as default
};
