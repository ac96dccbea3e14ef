import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SnapshotErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/SnapshotErrorCode.md","filePath":"reference/api/@pulsewire/server/type-aliases/SnapshotErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/SnapshotErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SnapshotErrorCode</p><h1 id="type-alias-snapshoterrorcode" tabindex="-1">Type Alias: SnapshotErrorCode <a class="header-anchor" href="#type-alias-snapshoterrorcode" aria-label="Permalink to &quot;Type Alias: SnapshotErrorCode&quot;">​</a></h1><blockquote><p><strong>SnapshotErrorCode</strong> = <code>&quot;UnsupportedVersion&quot;</code> | <code>&quot;Corrupt&quot;</code> | <code>&quot;Unreadable&quot;</code> | <code>&quot;NotAllowed&quot;</code></p></blockquote><p>The reason for a <code>SnapshotError</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/SnapshotErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SnapshotErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SnapshotErrorCode as default
};
