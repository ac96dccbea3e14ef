import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Bookies","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/Bookies.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/Bookies.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/Bookies.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / Bookies</p><h1 id="interface-bookies" tabindex="-1">Interface: Bookies <a class="header-anchor" href="#interface-bookies" aria-label="Permalink to &quot;Interface: Bookies&quot;">​</a></h1><p>Bookies and their racks: <code>/admin/v2/bookies</code>.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="list" tabindex="-1">list() <a class="header-anchor" href="#list" aria-label="Permalink to &quot;list()&quot;">​</a></h3><blockquote><p><strong>list</strong>(<code>options?</code>): <code>Promise</code>&lt;<code>string</code>[]&gt;</p></blockquote><p>Resolves with the ids of all bookies.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="options" tabindex="-1">options? <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options?&quot;">​</a></h5><p><a href="./RequestOptions"><code>RequestOptions</code></a></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>Promise</code>&lt;<code>string</code>[]&gt;</p><hr><h3 id="racks" tabindex="-1">racks() <a class="header-anchor" href="#racks" aria-label="Permalink to &quot;racks()&quot;">​</a></h3><blockquote><p><strong>racks</strong>(<code>options?</code>): <code>Promise</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>Record</code>&lt;<code>string</code>, <code>unknown</code>&gt;&gt;&gt;</p></blockquote><p>Resolves with the racks by group and bookie.</p><h4 id="parameters-1" tabindex="-1">Parameters <a class="header-anchor" href="#parameters-1" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="options-1" tabindex="-1">options? <a class="header-anchor" href="#options-1" aria-label="Permalink to &quot;options?&quot;">​</a></h5><p><a href="./RequestOptions"><code>RequestOptions</code></a></p><h4 id="returns-1" tabindex="-1">Returns <a class="header-anchor" href="#returns-1" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>Promise</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>Record</code>&lt;<code>string</code>, <code>unknown</code>&gt;&gt;&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/Bookies.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Bookies = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Bookies as default
};
