import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SeekFunction","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/SeekFunction.md","filePath":"reference/api/@pulsewire/client/type-aliases/SeekFunction.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/SeekFunction.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SeekFunction</p><h1 id="type-alias-seekfunction" tabindex="-1">Type Alias: SeekFunction <a class="header-anchor" href="#type-alias-seekfunction" aria-label="Permalink to &quot;Type Alias: SeekFunction&quot;">​</a></h1><blockquote><p><strong>SeekFunction</strong> = (<code>topic</code>) =&gt; <a href="./SeekPosition"><code>SeekPosition</code></a> | <code>undefined</code></p></blockquote><p>Returns the position for a topic or partition, or <code>undefined</code> to keep its current position.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="topic" tabindex="-1">topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic&quot;">​</a></h3><p><code>string</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./SeekPosition"><code>SeekPosition</code></a> | <code>undefined</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/SeekFunction.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeekFunction = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeekFunction as default
};
