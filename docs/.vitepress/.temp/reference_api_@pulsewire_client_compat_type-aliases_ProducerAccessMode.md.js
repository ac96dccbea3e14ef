import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ProducerAccessMode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/ProducerAccessMode.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/ProducerAccessMode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/ProducerAccessMode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / ProducerAccessMode</p><h1 id="type-alias-produceraccessmode" tabindex="-1">Type Alias: ProducerAccessMode <a class="header-anchor" href="#type-alias-produceraccessmode" aria-label="Permalink to &quot;Type Alias: ProducerAccessMode&quot;">​</a></h1><blockquote><p><strong>ProducerAccessMode</strong> = <code>&quot;Shared&quot;</code> | <code>&quot;Exclusive&quot;</code> | <code>&quot;WaitForExclusive&quot;</code> | <code>&quot;Exclusive<wbr>With<wbr>Fencing&quot;</code></p></blockquote><p>How producers share a topic.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/ProducerAccessMode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ProducerAccessMode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ProducerAccessMode as default
};
