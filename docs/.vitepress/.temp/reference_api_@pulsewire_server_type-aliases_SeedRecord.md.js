import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SeedRecord","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/SeedRecord.md","filePath":"reference/api/@pulsewire/server/type-aliases/SeedRecord.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/SeedRecord.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SeedRecord</p><h1 id="type-alias-seedrecord" tabindex="-1">Type Alias: SeedRecord <a class="header-anchor" href="#type-alias-seedrecord" aria-label="Permalink to &quot;Type Alias: SeedRecord&quot;">​</a></h1><blockquote><p><strong>SeedRecord</strong> = <a href="./../interfaces/SeedTenant"><code>SeedTenant</code></a> | <a href="./../interfaces/SeedNamespace"><code>SeedNamespace</code></a> | <a href="./../interfaces/SeedTopic"><code>SeedTopic</code></a></p></blockquote><p>One record of a seed.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/SeedRecord.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeedRecord = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeedRecord as default
};
