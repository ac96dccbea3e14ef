import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: int16Schema()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/int16Schema.md","filePath":"reference/api/@pulsewire/client/functions/int16Schema.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/int16Schema.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / int16Schema</p><h1 id="function-int16schema" tabindex="-1">Function: int16Schema() <a class="header-anchor" href="#function-int16schema" aria-label="Permalink to &quot;Function: int16Schema()&quot;">​</a></h1><blockquote><p><strong>int16Schema</strong>(): <a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>number</code>&gt;</p></blockquote><p>Sends whole numbers from -32,768 to 32,767.</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>number</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/int16Schema.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const int16Schema = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  int16Schema as default
};
