import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: PolicyScope","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/PolicyScope.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/PolicyScope.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/PolicyScope.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / PolicyScope</p><h1 id="type-alias-policyscope" tabindex="-1">Type Alias: PolicyScope <a class="header-anchor" href="#type-alias-policyscope" aria-label="Permalink to &quot;Type Alias: PolicyScope&quot;">​</a></h1><blockquote><p><strong>PolicyScope</strong> = <code>&quot;namespace&quot;</code> | <code>&quot;topic&quot;</code> | <code>&quot;subscription&quot;</code></p></blockquote><p>What a policy belongs to.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/PolicyScope.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PolicyScope = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PolicyScope as default
};
