import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: describeProtobuf()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf-es/functions/describeProtobuf.md","filePath":"reference/api/@pulsewire/client/protobuf-es/functions/describeProtobuf.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf-es/functions/describeProtobuf.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/protobuf-es</a> / describeProtobuf</p><h1 id="function-describeprotobuf" tabindex="-1">Function: describeProtobuf() <a class="header-anchor" href="#function-describeprotobuf" aria-label="Permalink to &quot;Function: describeProtobuf()&quot;">​</a></h1><blockquote><p><strong>describeProtobuf</strong>(<code>definition</code>): <code>string</code></p></blockquote><p>Describes the message of a definition and the types that it uses, in the notation of .proto files. Throws if it is invalid.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="definition" tabindex="-1">definition <a class="header-anchor" href="#definition" aria-label="Permalink to &quot;definition&quot;">​</a></h3><p><code>string</code> | <a href="./../../protobuf/interfaces/ProtobufNativeDefinition"><code>Protobuf<wbr>Native<wbr>Definition</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>string</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf-es/functions/describeProtobuf.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const describeProtobuf = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  describeProtobuf as default
};
