import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ProtobufSchemaOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf/interfaces/ProtobufSchemaOptions.md","filePath":"reference/api/@pulsewire/client/protobuf/interfaces/ProtobufSchemaOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf/interfaces/ProtobufSchemaOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/protobuf</a> / ProtobufSchemaOptions</p><h1 id="interface-protobufschemaoptions" tabindex="-1">Interface: ProtobufSchemaOptions <a class="header-anchor" href="#interface-protobufschemaoptions" aria-label="Permalink to &quot;Interface: ProtobufSchemaOptions&quot;">​</a></h1><p>Options of <code>protobufSchema</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="definition" tabindex="-1">definition? <a class="header-anchor" href="#definition" aria-label="Permalink to &quot;definition?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>definition?</strong>: <code>object</code></p></blockquote><p>The Avro definition to register. Default: derived from the message type.</p><hr><h3 id="namespace" tabindex="-1">namespace? <a class="header-anchor" href="#namespace" aria-label="Permalink to &quot;namespace?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>namespace?</strong>: <code>string</code></p></blockquote><p>The namespace of the registered record. Java clients use the name of the outer class. Default: no namespace.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf/interfaces/ProtobufSchemaOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ProtobufSchemaOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ProtobufSchemaOptions as default
};
