import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ClusterSettings","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/ClusterSettings.md","filePath":"reference/api/@pulsewire/server/type-aliases/ClusterSettings.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/ClusterSettings.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / ClusterSettings</p><h1 id="type-alias-clustersettings" tabindex="-1">Type Alias: ClusterSettings <a class="header-anchor" href="#type-alias-clustersettings" aria-label="Permalink to &quot;Type Alias: ClusterSettings&quot;">​</a></h1><blockquote><p><strong>ClusterSettings</strong> = { readonly [Name in keyof AllSettings]?: AllSettings[Name] | string }</p></blockquote><p>Settings of brokers, bookies and auto-recovery. The names are those of Pulsar&#39;s and BookKeeper&#39;s configuration files. Each value can also be given as a string, as in these files.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/ClusterSettings.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ClusterSettings = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ClusterSettings as default
};
