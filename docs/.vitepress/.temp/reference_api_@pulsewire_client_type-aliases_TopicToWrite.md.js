import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: TopicToWrite<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/TopicToWrite.md","filePath":"reference/api/@pulsewire/client/type-aliases/TopicToWrite.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/TopicToWrite.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TopicToWrite</p><h1 id="type-alias-topictowrite-t" tabindex="-1">Type Alias: TopicToWrite&lt;T&gt; <a class="header-anchor" href="#type-alias-topictowrite-t" aria-label="Permalink to &quot;Type Alias: TopicToWrite\\&lt;T\\&gt;&quot;">​</a></h1><blockquote><p><strong>TopicToWrite</strong>&lt;<code>T</code>&gt; = <code>string</code> | <a href="./../interfaces/TopicDefinition"><code>TopicDefinition</code></a>&lt;<code>T</code>, <code>unknown</code>&gt;</p></blockquote><p>The name of a topic, or a definition that sends values of type <code>T</code>.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/TopicToWrite.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TopicToWrite = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TopicToWrite as default
};
