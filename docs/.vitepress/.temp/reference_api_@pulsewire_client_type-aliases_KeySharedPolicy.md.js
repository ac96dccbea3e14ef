import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: KeySharedPolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/KeySharedPolicy.md","filePath":"reference/api/@pulsewire/client/type-aliases/KeySharedPolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/KeySharedPolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / KeySharedPolicy</p><h1 id="type-alias-keysharedpolicy" tabindex="-1">Type Alias: KeySharedPolicy <a class="header-anchor" href="#type-alias-keysharedpolicy" aria-label="Permalink to &quot;Type Alias: KeySharedPolicy&quot;">​</a></h1><blockquote><p><strong>KeySharedPolicy</strong> = <a href="./../interfaces/AutoSplitPolicy"><code>AutoSplitPolicy</code></a> | <a href="./../interfaces/StickyPolicy"><code>StickyPolicy</code></a></p></blockquote><p>How a Key_Shared subscription distributes the 65,536 key hashes to its consumers.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/KeySharedPolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const KeySharedPolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  KeySharedPolicy as default
};
