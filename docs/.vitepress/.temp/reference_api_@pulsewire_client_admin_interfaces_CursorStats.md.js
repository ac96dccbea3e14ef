import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: CursorStats","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/CursorStats.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/CursorStats.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/CursorStats.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / CursorStats</p><h1 id="interface-cursorstats" tabindex="-1">Interface: CursorStats <a class="header-anchor" href="#interface-cursorstats" aria-label="Permalink to &quot;Interface: CursorStats&quot;">​</a></h1><p>The position of a subscription.</p><h2 id="indexable" tabindex="-1">Indexable <a class="header-anchor" href="#indexable" aria-label="Permalink to &quot;Indexable&quot;">​</a></h2><blockquote><p>[<code>field</code>: <code>string</code>]: <code>unknown</code></p></blockquote><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="individuallydeletedmessages" tabindex="-1">individuallyDeletedMessages <a class="header-anchor" href="#individuallydeletedmessages" aria-label="Permalink to &quot;individuallyDeletedMessages&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>individuallyDeletedMessages</strong>: <code>string</code></p></blockquote><p>Acknowledged ranges after <code>markDeletePosition</code>.</p><hr><h3 id="markdeleteposition" tabindex="-1">markDeletePosition <a class="header-anchor" href="#markdeleteposition" aria-label="Permalink to &quot;markDeletePosition&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>markDeletePosition</strong>: <code>string</code></p></blockquote><p>The position up to which all messages are acknowledged, as <code>ledger:entry</code>.</p><hr><h3 id="readposition" tabindex="-1">readPosition <a class="header-anchor" href="#readposition" aria-label="Permalink to &quot;readPosition&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>readPosition</strong>: <code>string</code></p></blockquote><p>The position of the next message to read, as <code>ledger:entry</code>.</p><hr><h3 id="state" tabindex="-1">state <a class="header-anchor" href="#state" aria-label="Permalink to &quot;state&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>state</strong>: <code>string</code></p></blockquote><p>The state of the cursor, such as <code>Open</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/CursorStats.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CursorStats = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CursorStats as default
};
