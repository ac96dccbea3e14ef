import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SeekPosition","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/SeekPosition.md","filePath":"reference/api/@pulsewire/client/type-aliases/SeekPosition.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/SeekPosition.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SeekPosition</p><h1 id="type-alias-seekposition" tabindex="-1">Type Alias: SeekPosition <a class="header-anchor" href="#type-alias-seekposition" aria-label="Permalink to &quot;Type Alias: SeekPosition&quot;">​</a></h1><blockquote><p><strong>SeekPosition</strong> = <a href="./../classes/MessageId"><code>MessageId</code></a> | <code>Date</code> | <code>number</code></p></blockquote><p>A position in a topic: a message id, or a publish time as a <code>Date</code> or in ms since 1970.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/SeekPosition.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeekPosition = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeekPosition as default
};
