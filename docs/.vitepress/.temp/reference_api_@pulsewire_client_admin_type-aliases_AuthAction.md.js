import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: AuthAction","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/AuthAction.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/AuthAction.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/AuthAction.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / AuthAction</p><h1 id="type-alias-authaction" tabindex="-1">Type Alias: AuthAction <a class="header-anchor" href="#type-alias-authaction" aria-label="Permalink to &quot;Type Alias: AuthAction&quot;">​</a></h1><blockquote><p><strong>AuthAction</strong> = <code>&quot;produce&quot;</code> | <code>&quot;consume&quot;</code> | <code>&quot;functions&quot;</code> | <code>&quot;sources&quot;</code> | <code>&quot;sinks&quot;</code> | <code>&quot;packages&quot;</code></p></blockquote><p>An action that a role can be allowed to perform.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/AuthAction.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AuthAction = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AuthAction as default
};
