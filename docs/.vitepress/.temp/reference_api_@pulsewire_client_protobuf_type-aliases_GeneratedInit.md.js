import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: GeneratedInit<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf/type-aliases/GeneratedInit.md","filePath":"reference/api/@pulsewire/client/protobuf/type-aliases/GeneratedInit.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf/type-aliases/GeneratedInit.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/protobuf</a> / GeneratedInit</p><h1 id="type-alias-generatedinit-t" tabindex="-1">Type Alias: GeneratedInit&lt;T&gt; <a class="header-anchor" href="#type-alias-generatedinit-t" aria-label="Permalink to &quot;Type Alias: GeneratedInit\\&lt;T\\&gt;&quot;">​</a></h1><blockquote><p><strong>GeneratedInit</strong>&lt;<code>T</code>&gt; = <code>T</code> <em>extends</em> <code>Record</code>&lt;<code>&quot;$typeName&quot;</code>, <code>string</code>&gt; ? <code>{ [Name in keyof T]?: Generated<wbr>Init&lt;T[Name]&gt; }</code> : <code>T</code> <em>extends</em> <code>Uint8Array</code> ? <code>T</code> : <code>T</code> <em>extends</em> infer Item[] ? <code>GeneratedInit</code>&lt;<code>Item</code>&gt;[] : <code>{ [Name in keyof T]: Generated<wbr>Init&lt;T[Name]&gt; }</code></p></blockquote><p>A generated message, or an object with some of its fields.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf/type-aliases/GeneratedInit.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const GeneratedInit = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  GeneratedInit as default
};
