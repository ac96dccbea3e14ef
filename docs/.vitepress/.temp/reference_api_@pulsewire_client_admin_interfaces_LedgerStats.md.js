import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: LedgerStats","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/LedgerStats.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/LedgerStats.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/LedgerStats.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / LedgerStats</p><h1 id="interface-ledgerstats" tabindex="-1">Interface: LedgerStats <a class="header-anchor" href="#interface-ledgerstats" aria-label="Permalink to &quot;Interface: LedgerStats&quot;">​</a></h1><p>A ledger of a topic.</p><h2 id="indexable" tabindex="-1">Indexable <a class="header-anchor" href="#indexable" aria-label="Permalink to &quot;Indexable&quot;">​</a></h2><blockquote><p>[<code>field</code>: <code>string</code>]: <code>unknown</code></p></blockquote><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="entries" tabindex="-1">entries <a class="header-anchor" href="#entries" aria-label="Permalink to &quot;entries&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>entries</strong>: <code>number</code></p></blockquote><p>The number of entries. 0 for the ledger that the broker is currently writing.</p><hr><h3 id="ledgerid" tabindex="-1">ledgerId <a class="header-anchor" href="#ledgerid" aria-label="Permalink to &quot;ledgerId&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>ledgerId</strong>: <code>number</code></p></blockquote><p>The id of the ledger.</p><hr><h3 id="offloaded" tabindex="-1">offloaded <a class="header-anchor" href="#offloaded" aria-label="Permalink to &quot;offloaded&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>offloaded</strong>: <code>boolean</code></p></blockquote><p>Whether the ledger has been offloaded to long-term storage.</p><hr><h3 id="size" tabindex="-1">size <a class="header-anchor" href="#size" aria-label="Permalink to &quot;size&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>size</strong>: <code>number</code></p></blockquote><p>The size in bytes. 0 for the ledger that the broker is currently writing.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/LedgerStats.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const LedgerStats = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  LedgerStats as default
};
