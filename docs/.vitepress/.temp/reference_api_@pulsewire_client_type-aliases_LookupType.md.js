import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: LookupType","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/LookupType.md","filePath":"reference/api/@pulsewire/client/type-aliases/LookupType.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/LookupType.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / LookupType</p><h1 id="type-alias-lookuptype" tabindex="-1">Type Alias: LookupType <a class="header-anchor" href="#type-alias-lookuptype" aria-label="Permalink to &quot;Type Alias: LookupType&quot;">​</a></h1><blockquote><p><strong>LookupType</strong> = <code>&quot;topic&quot;</code> | <code>&quot;metadata&quot;</code> | <code>&quot;schema&quot;</code> | <code>&quot;list-topics&quot;</code></p></blockquote><p>What a lookup requests: the broker of a topic, its number of partitions, a schema, or the topics of a namespace.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/LookupType.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const LookupType = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  LookupType as default
};
