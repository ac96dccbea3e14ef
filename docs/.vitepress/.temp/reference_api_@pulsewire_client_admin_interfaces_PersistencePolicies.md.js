import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: PersistencePolicies","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/PersistencePolicies.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/PersistencePolicies.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/PersistencePolicies.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / PersistencePolicies</p><h1 id="interface-persistencepolicies" tabindex="-1">Interface: PersistencePolicies <a class="header-anchor" href="#interface-persistencepolicies" aria-label="Permalink to &quot;Interface: PersistencePolicies&quot;">​</a></h1><p>How messages are copied to bookies.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="bookkeeperackquorum" tabindex="-1">bookkeeperAckQuorum <a class="header-anchor" href="#bookkeeperackquorum" aria-label="Permalink to &quot;bookkeeperAckQuorum&quot;">​</a></h3><blockquote><p><strong>bookkeeperAckQuorum</strong>: <code>number</code></p></blockquote><p>Number of copies that must be stored before a message is confirmed.</p><hr><h3 id="bookkeeperensemble" tabindex="-1">bookkeeperEnsemble <a class="header-anchor" href="#bookkeeperensemble" aria-label="Permalink to &quot;bookkeeperEnsemble&quot;">​</a></h3><blockquote><p><strong>bookkeeperEnsemble</strong>: <code>number</code></p></blockquote><p>Number of bookies that store a ledger.</p><hr><h3 id="bookkeeperwritequorum" tabindex="-1">bookkeeperWriteQuorum <a class="header-anchor" href="#bookkeeperwritequorum" aria-label="Permalink to &quot;bookkeeperWriteQuorum&quot;">​</a></h3><blockquote><p><strong>bookkeeperWriteQuorum</strong>: <code>number</code></p></blockquote><p>Number of copies of each entry.</p><hr><h3 id="managedledgermaxmarkdeleterate" tabindex="-1">managedLedgerMaxMarkDeleteRate? <a class="header-anchor" href="#managedledgermaxmarkdeleterate" aria-label="Permalink to &quot;managedLedgerMaxMarkDeleteRate?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>managedLedgerMaxMarkDeleteRate?</strong>: <code>number</code></p></blockquote><p>Maximum number of times per second that the position of a subscription is written to storage. 0 means no limit, and -1 means the broker&#39;s setting.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/PersistencePolicies.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PersistencePolicies = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PersistencePolicies as default
};
