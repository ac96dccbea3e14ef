import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: dateSchema()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/dateSchema.md","filePath":"reference/api/@pulsewire/client/functions/dateSchema.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/dateSchema.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / dateSchema</p><h1 id="function-dateschema" tabindex="-1">Function: dateSchema() <a class="header-anchor" href="#function-dateschema" aria-label="Permalink to &quot;Function: dateSchema()&quot;">​</a></h1><blockquote><p><strong>dateSchema</strong>(): <a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>Date</code>&gt;</p></blockquote><p>Sends points in time in ms, as <code>java.util.Date</code> does.</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>Date</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/dateSchema.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const dateSchema = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  dateSchema as default
};
