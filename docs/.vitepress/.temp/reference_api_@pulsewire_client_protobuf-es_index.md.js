import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"@pulsewire/client/protobuf-es","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf-es/index.md","filePath":"reference/api/@pulsewire/client/protobuf-es/index.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf-es/index.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / @pulsewire/client/protobuf-es</p><h1 id="pulsewire-client-protobuf-es" tabindex="-1">@pulsewire/client/protobuf-es <a class="header-anchor" href="#pulsewire-client-protobuf-es" aria-label="Permalink to &quot;@pulsewire/client/protobuf-es&quot;">​</a></h1><p>PROTOBUF and PROTOBUF_NATIVE schemas for the messages of <code>@bufbuild/protobuf</code> and for registered definitions. This entry needs no other package.</p><h2 id="functions" tabindex="-1">Functions <a class="header-anchor" href="#functions" aria-label="Permalink to &quot;Functions&quot;">​</a></h2><ul><li><a href="./functions/describeProtobuf">describeProtobuf</a></li><li><a href="./functions/protobufFormat">protobufFormat</a></li><li><a href="./functions/protobufJsonSchema">protobufJsonSchema</a></li><li><a href="./functions/protobufNativeSchema">protobufNativeSchema</a></li><li><a href="./functions/protobufSchema">protobufSchema</a></li></ul><h2 id="references" tabindex="-1">References <a class="header-anchor" href="#references" aria-label="Permalink to &quot;References&quot;">​</a></h2><h3 id="generatedinit" tabindex="-1">GeneratedInit <a class="header-anchor" href="#generatedinit" aria-label="Permalink to &quot;GeneratedInit&quot;">​</a></h3><p>Re-exports <a href="./../protobuf/type-aliases/GeneratedInit">GeneratedInit</a></p><hr><h3 id="generatedmessage" tabindex="-1">GeneratedMessage <a class="header-anchor" href="#generatedmessage" aria-label="Permalink to &quot;GeneratedMessage&quot;">​</a></h3><p>Re-exports <a href="./../protobuf/interfaces/GeneratedMessage">GeneratedMessage</a></p><hr><h3 id="protobufnativedefinition" tabindex="-1">ProtobufNativeDefinition <a class="header-anchor" href="#protobufnativedefinition" aria-label="Permalink to &quot;ProtobufNativeDefinition&quot;">​</a></h3><p>Re-exports <a href="./../protobuf/interfaces/ProtobufNativeDefinition">ProtobufNativeDefinition</a></p><hr><h3 id="protobufschemaoptions" tabindex="-1">ProtobufSchemaOptions <a class="header-anchor" href="#protobufschemaoptions" aria-label="Permalink to &quot;ProtobufSchemaOptions&quot;">​</a></h3><p>Re-exports <a href="./../protobuf/interfaces/ProtobufSchemaOptions">ProtobufSchemaOptions</a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf-es/index.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const index = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  index as default
};
