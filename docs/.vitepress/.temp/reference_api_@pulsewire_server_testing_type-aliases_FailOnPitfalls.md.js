import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: FailOnPitfalls","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/type-aliases/FailOnPitfalls.md","filePath":"reference/api/@pulsewire/server/testing/type-aliases/FailOnPitfalls.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/type-aliases/FailOnPitfalls.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / FailOnPitfalls</p><h1 id="type-alias-failonpitfalls" tabindex="-1">Type Alias: FailOnPitfalls <a class="header-anchor" href="#type-alias-failonpitfalls" aria-label="Permalink to &quot;Type Alias: FailOnPitfalls&quot;">​</a></h1><blockquote><p><strong>FailOnPitfalls</strong> = <code>boolean</code> | { <code>accept</code>: readonly <a href="./../../type-aliases/PitfallCode"><code>PitfallCode</code></a>[]; }</p></blockquote><p>Whether pitfalls fail a test. <code>true</code> accepts none.</p><h2 id="union-members" tabindex="-1">Union Members <a class="header-anchor" href="#union-members" aria-label="Permalink to &quot;Union Members&quot;">​</a></h2><p><code>boolean</code></p><hr><h3 id="type-literal" tabindex="-1">Type Literal <a class="header-anchor" href="#type-literal" aria-label="Permalink to &quot;Type Literal&quot;">​</a></h3><p>{ <code>accept</code>: readonly <a href="./../../type-aliases/PitfallCode"><code>PitfallCode</code></a>[]; }</p><h4 id="accept" tabindex="-1">accept <a class="header-anchor" href="#accept" aria-label="Permalink to &quot;accept&quot;">​</a></h4><blockquote><p><code>readonly</code> <strong>accept</strong>: readonly <a href="./../../type-aliases/PitfallCode"><code>PitfallCode</code></a>[]</p></blockquote><p>The codes that do not fail the test.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/type-aliases/FailOnPitfalls.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const FailOnPitfalls = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  FailOnPitfalls as default
};
