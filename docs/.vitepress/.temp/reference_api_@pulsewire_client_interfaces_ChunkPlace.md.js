import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ChunkPlace","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/ChunkPlace.md","filePath":"reference/api/@pulsewire/client/interfaces/ChunkPlace.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/ChunkPlace.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ChunkPlace</p><h1 id="interface-chunkplace" tabindex="-1">Interface: ChunkPlace <a class="header-anchor" href="#interface-chunkplace" aria-label="Permalink to &quot;Interface: ChunkPlace&quot;">​</a></h1><p>The position of one chunk of a chunked message.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="entryid" tabindex="-1">entryId <a class="header-anchor" href="#entryid" aria-label="Permalink to &quot;entryId&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>entryId</strong>: <code>number</code></p></blockquote><p>The entry in the ledger.</p><hr><h3 id="ledgerid" tabindex="-1">ledgerId <a class="header-anchor" href="#ledgerid" aria-label="Permalink to &quot;ledgerId&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>ledgerId</strong>: <code>number</code></p></blockquote><p>The ledger that stores the chunk.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/ChunkPlace.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ChunkPlace = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ChunkPlace as default
};
