import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: BareMessage<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/BareMessage.md","filePath":"reference/api/@pulsewire/client/type-aliases/BareMessage.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/BareMessage.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / BareMessage</p><h1 id="type-alias-baremessage-t" tabindex="-1">Type Alias: BareMessage&lt;T&gt; <a class="header-anchor" href="#type-alias-baremessage-t" aria-label="Permalink to &quot;Type Alias: BareMessage\\&lt;T\\&gt;&quot;">​</a></h1><blockquote><p><strong>BareMessage</strong>&lt;<code>T</code>&gt; = <code>unknown</code> <em>extends</em> <code>T</code> ? <code>string</code> | <code>Uint8Array</code> : <code>T</code> <em>extends</em> <code>string</code> | <code>Uint8Array</code> ? <code>string</code> | <code>Uint8Array</code> : <code>never</code></p></blockquote><p>What <code>send</code> accepts instead of a message object: a string or bytes. Producers whose schema has other values accept only message objects.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code> = <code>Uint8Array</code></p><p>the type of <code>value</code>, from the producer&#39;s schema</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/BareMessage.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BareMessage = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BareMessage as default
};
