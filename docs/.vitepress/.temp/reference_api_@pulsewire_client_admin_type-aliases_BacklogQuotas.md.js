import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: BacklogQuotas","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotas.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotas.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotas.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / BacklogQuotas</p><h1 id="type-alias-backlogquotas" tabindex="-1">Type Alias: BacklogQuotas <a class="header-anchor" href="#type-alias-backlogquotas" aria-label="Permalink to &quot;Type Alias: BacklogQuotas&quot;">​</a></h1><blockquote><p><strong>BacklogQuotas</strong> = <code>Partial</code>&lt;<code>Record</code>&lt;<a href="./BacklogQuotaType"><code>BacklogQuotaType</code></a>, <a href="./../interfaces/BacklogQuota"><code>BacklogQuota</code></a>&gt;&gt;</p></blockquote><p>Backlog quotas by type.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/BacklogQuotas.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BacklogQuotas = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BacklogQuotas as default
};
