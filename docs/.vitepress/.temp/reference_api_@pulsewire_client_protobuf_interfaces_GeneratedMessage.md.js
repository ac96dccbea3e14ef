import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: GeneratedMessage<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf/interfaces/GeneratedMessage.md","filePath":"reference/api/@pulsewire/client/protobuf/interfaces/GeneratedMessage.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf/interfaces/GeneratedMessage.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/protobuf</a> / GeneratedMessage</p><h1 id="interface-generatedmessage-t" tabindex="-1">Interface: GeneratedMessage&lt;T&gt; <a class="header-anchor" href="#interface-generatedmessage-t" aria-label="Permalink to &quot;Interface: GeneratedMessage\\&lt;T\\&gt;&quot;">​</a></h1><p>A message descriptor of <code>@bufbuild/protobuf</code> 2, such as the generated <code>OrderSchema</code> of a message <code>Order</code>.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code></p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="codegenv2" tabindex="-1">$codegenv2? <a class="header-anchor" href="#codegenv2" aria-label="Permalink to &quot;$codegenv2?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>$codegenv2?</strong>: <code>Record</code>&lt;<code>&quot;a&quot;</code>, <code>T</code>&gt;</p></blockquote><p>Carries the type of the values in generated code.</p><hr><h3 id="kind" tabindex="-1">kind <a class="header-anchor" href="#kind" aria-label="Permalink to &quot;kind&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>kind</strong>: <code>&quot;message&quot;</code></p></blockquote><p>Distinguishes a message from other descriptors.</p><hr><h3 id="typename" tabindex="-1">typeName <a class="header-anchor" href="#typename" aria-label="Permalink to &quot;typeName&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>typeName</strong>: <code>string</code></p></blockquote><p>The full name of the message.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf/interfaces/GeneratedMessage.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const GeneratedMessage = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  GeneratedMessage as default
};
