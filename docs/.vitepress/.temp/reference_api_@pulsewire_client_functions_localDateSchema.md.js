import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: localDateSchema()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/localDateSchema.md","filePath":"reference/api/@pulsewire/client/functions/localDateSchema.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/localDateSchema.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / localDateSchema</p><h1 id="function-localdateschema" tabindex="-1">Function: localDateSchema() <a class="header-anchor" href="#function-localdateschema" aria-label="Permalink to &quot;Function: localDateSchema()&quot;">​</a></h1><blockquote><p><strong>localDateSchema</strong>(): <a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>string</code>&gt;</p></blockquote><p>Sends dates as text: <code>2026-11-30</code>.</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>string</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/localDateSchema.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const localDateSchema = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  localDateSchema as default
};
