import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"@pulsewire/client/protobuf","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf/index.md","filePath":"reference/api/@pulsewire/client/protobuf/index.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf/index.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / @pulsewire/client/protobuf</p><h1 id="pulsewire-client-protobuf" tabindex="-1">@pulsewire/client/protobuf <a class="header-anchor" href="#pulsewire-client-protobuf" aria-label="Permalink to &quot;@pulsewire/client/protobuf&quot;">​</a></h1><p>PROTOBUF and PROTOBUF_NATIVE schemas for applications with the library protobufjs.</p><h2 id="interfaces" tabindex="-1">Interfaces <a class="header-anchor" href="#interfaces" aria-label="Permalink to &quot;Interfaces&quot;">​</a></h2><ul><li><a href="./interfaces/GeneratedMessage">GeneratedMessage</a></li><li><a href="./interfaces/ProtobufNativeDefinition">ProtobufNativeDefinition</a></li><li><a href="./interfaces/ProtobufSchemaOptions">ProtobufSchemaOptions</a></li></ul><h2 id="type-aliases" tabindex="-1">Type Aliases <a class="header-anchor" href="#type-aliases" aria-label="Permalink to &quot;Type Aliases&quot;">​</a></h2><ul><li><a href="./type-aliases/GeneratedInit">GeneratedInit</a></li></ul><h2 id="functions" tabindex="-1">Functions <a class="header-anchor" href="#functions" aria-label="Permalink to &quot;Functions&quot;">​</a></h2><ul><li><a href="./functions/protobufFormat">protobufFormat</a></li><li><a href="./functions/protobufNativeSchema">protobufNativeSchema</a></li><li><a href="./functions/protobufSchema">protobufSchema</a></li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf/index.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const index = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  index as default
};
