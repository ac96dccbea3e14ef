import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: RecoveryProgress","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/RecoveryProgress.md","filePath":"reference/api/@pulsewire/server/interfaces/RecoveryProgress.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/RecoveryProgress.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / RecoveryProgress</p><h1 id="interface-recoveryprogress" tabindex="-1">Interface: RecoveryProgress <a class="header-anchor" href="#interface-recoveryprogress" aria-label="Permalink to &quot;Interface: RecoveryProgress&quot;">​</a></h1><p>The state of auto-recovery.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="auditor" tabindex="-1">auditor <a class="header-anchor" href="#auditor" aria-label="Permalink to &quot;auditor&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>auditor</strong>: <code>string</code> | <code>undefined</code></p></blockquote><p>The id of the bookie that runs the Auditor, or <code>undefined</code> during an election.</p><hr><h3 id="enabled" tabindex="-1">enabled <a class="header-anchor" href="#enabled" aria-label="Permalink to &quot;enabled&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>enabled</strong>: <code>boolean</code></p></blockquote><p>Whether auto-recovery restores lost copies. See <code>setEnabled</code>.</p><hr><h3 id="underreplicated" tabindex="-1">underReplicated <a class="header-anchor" href="#underreplicated" aria-label="Permalink to &quot;underReplicated&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>underReplicated</strong>: readonly <a href="./UnderReplicatedLedger"><code>Under<wbr>Replicated<wbr>Ledger</code></a>[]</p></blockquote><p>Ledgers that lack copies.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/RecoveryProgress.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const RecoveryProgress = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  RecoveryProgress as default
};
