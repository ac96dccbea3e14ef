import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: protobufFormat()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf/functions/protobufFormat.md","filePath":"reference/api/@pulsewire/client/protobuf/functions/protobufFormat.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf/functions/protobufFormat.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/protobuf</a> / protobufFormat</p><h1 id="function-protobufformat" tabindex="-1">Function: protobufFormat() <a class="header-anchor" href="#function-protobufformat" aria-label="Permalink to &quot;Function: protobufFormat()&quot;">​</a></h1><blockquote><p><strong>protobufFormat</strong>(): <a href="./../../interfaces/SchemaFormat"><code>SchemaFormat</code></a></p></blockquote><p>Enables <code>autoConsumeSchema</code> and <code>autoProduceSchema</code> to read PROTOBUF_NATIVE.</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../../interfaces/SchemaFormat"><code>SchemaFormat</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf/functions/protobufFormat.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const protobufFormat = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  protobufFormat as default
};
