import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: BacklogQuotaType","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotaType.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotaType.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotaType.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / BacklogQuotaType</p><h1 id="type-alias-backlogquotatype" tabindex="-1">Type Alias: BacklogQuotaType <a class="header-anchor" href="#type-alias-backlogquotatype" aria-label="Permalink to &quot;Type Alias: BacklogQuotaType&quot;">​</a></h1><blockquote><p><strong>BacklogQuotaType</strong> = <code>&quot;destination_<wbr>storage&quot;</code> | <code>&quot;message_age&quot;</code></p></blockquote><p>Whether a quota limits the size or the age of messages.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotaType.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BacklogQuotaType = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BacklogQuotaType as default
};
