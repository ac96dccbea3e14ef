import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: NamespacePolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/NamespacePolicy.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/NamespacePolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/NamespacePolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / NamespacePolicy</p><h1 id="type-alias-namespacepolicy" tabindex="-1">Type Alias: NamespacePolicy <a class="header-anchor" href="#type-alias-namespacepolicy" aria-label="Permalink to &quot;Type Alias: NamespacePolicy&quot;">​</a></h1><blockquote><p><strong>NamespacePolicy</strong> = keyof <a href="./../interfaces/NamespacePolicyValues"><code>Namespace<wbr>Policy<wbr>Values</code></a></p></blockquote><p>The name of a namespace policy.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/NamespacePolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const NamespacePolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  NamespacePolicy as default
};
