import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: TopicProducerOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/TopicProducerOptions.md","filePath":"reference/api/@pulsewire/client/type-aliases/TopicProducerOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/TopicProducerOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TopicProducerOptions</p><h1 id="type-alias-topicproduceroptions" tabindex="-1">Type Alias: TopicProducerOptions <a class="header-anchor" href="#type-alias-topicproduceroptions" aria-label="Permalink to &quot;Type Alias: TopicProducerOptions&quot;">​</a></h1><blockquote><p><strong>TopicProducerOptions</strong> = <code>Omit</code>&lt;<a href="./../interfaces/ProducerOptions"><code>ProducerOptions</code></a>, <code>&quot;topic&quot;</code> | <code>&quot;schema&quot;</code> | <code>&quot;initialSequenceId&quot;</code>&gt;</p></blockquote><p>The options of a producer that a definition can have.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/TopicProducerOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TopicProducerOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TopicProducerOptions as default
};
