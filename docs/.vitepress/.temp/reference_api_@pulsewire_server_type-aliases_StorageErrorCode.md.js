import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: StorageErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/StorageErrorCode.md","filePath":"reference/api/@pulsewire/server/type-aliases/StorageErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/StorageErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / StorageErrorCode</p><h1 id="type-alias-storageerrorcode" tabindex="-1">Type Alias: StorageErrorCode <a class="header-anchor" href="#type-alias-storageerrorcode" aria-label="Permalink to &quot;Type Alias: StorageErrorCode&quot;">​</a></h1><blockquote><p><strong>StorageErrorCode</strong> = <code>&quot;InUse&quot;</code> | <code>&quot;Foreign&quot;</code> | <code>&quot;Unreadable&quot;</code> | <code>&quot;Corrupt&quot;</code> | <code>&quot;Failed&quot;</code> | <code>&quot;Closed&quot;</code></p></blockquote><p>The reason for a <code>StorageError</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/StorageErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const StorageErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  StorageErrorCode as default
};
