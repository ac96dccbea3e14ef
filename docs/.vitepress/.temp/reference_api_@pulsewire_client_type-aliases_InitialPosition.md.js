import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: InitialPosition","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/InitialPosition.md","filePath":"reference/api/@pulsewire/client/type-aliases/InitialPosition.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/InitialPosition.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / InitialPosition</p><h1 id="type-alias-initialposition" tabindex="-1">Type Alias: InitialPosition <a class="header-anchor" href="#type-alias-initialposition" aria-label="Permalink to &quot;Type Alias: InitialPosition&quot;">​</a></h1><blockquote><p><strong>InitialPosition</strong> = <code>&quot;Latest&quot;</code> | <code>&quot;Earliest&quot;</code></p></blockquote><p>Where a new subscription starts: after the last message, or at the first message that the topic still has.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/InitialPosition.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const InitialPosition = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  InitialPosition as default
};
