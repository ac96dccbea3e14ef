import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ProducerBatchType","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/ProducerBatchType.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/ProducerBatchType.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/ProducerBatchType.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / ProducerBatchType</p><h1 id="type-alias-producerbatchtype" tabindex="-1">Type Alias: ProducerBatchType <a class="header-anchor" href="#type-alias-producerbatchtype" aria-label="Permalink to &quot;Type Alias: ProducerBatchType&quot;">​</a></h1><blockquote><p><strong>ProducerBatchType</strong> = <code>&quot;DefaultBatching&quot;</code> | <code>&quot;KeyBasedBatching&quot;</code></p></blockquote><p>How messages are batched: regardless of their keys, or with a separate batch for each key.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/ProducerBatchType.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ProducerBatchType = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ProducerBatchType as default
};
