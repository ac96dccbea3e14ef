import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: Method","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/Method.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/Method.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/Method.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / Method</p><h1 id="type-alias-method" tabindex="-1">Type Alias: Method <a class="header-anchor" href="#type-alias-method" aria-label="Permalink to &quot;Type Alias: Method&quot;">​</a></h1><blockquote><p><strong>Method</strong> = <code>&quot;GET&quot;</code> | <code>&quot;PUT&quot;</code> | <code>&quot;POST&quot;</code> | <code>&quot;DELETE&quot;</code></p></blockquote><p>An HTTP method.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/Method.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Method = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Method as default
};
