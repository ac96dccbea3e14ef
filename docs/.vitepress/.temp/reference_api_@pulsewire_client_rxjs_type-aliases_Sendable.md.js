import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: Sendable<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/type-aliases/Sendable.md","filePath":"reference/api/@pulsewire/client/rxjs/type-aliases/Sendable.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/type-aliases/Sendable.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/rxjs</a> / Sendable</p><h1 id="type-alias-sendable-t" tabindex="-1">Type Alias: Sendable&lt;T&gt; <a class="header-anchor" href="#type-alias-sendable-t" aria-label="Permalink to &quot;Type Alias: Sendable\\&lt;T\\&gt;&quot;">​</a></h1><blockquote><p><strong>Sendable</strong>&lt;<code>T</code>&gt; = <a href="./../../interfaces/ProducerMessage"><code>ProducerMessage</code></a>&lt;<code>T</code>&gt; | <a href="./../../type-aliases/BareMessage"><code>BareMessage</code></a>&lt;<code>T</code>&gt;</p></blockquote><p>A message, or its payload. Same as the argument of <code>producer.send</code>.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code> = <code>Uint8Array</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/type-aliases/Sendable.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Sendable = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Sendable as default
};
