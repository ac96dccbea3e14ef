import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ProtobufNativeDefinition","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/protobuf/interfaces/ProtobufNativeDefinition.md","filePath":"reference/api/@pulsewire/client/protobuf/interfaces/ProtobufNativeDefinition.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/protobuf/interfaces/ProtobufNativeDefinition.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/protobuf</a> / ProtobufNativeDefinition</p><h1 id="interface-protobufnativedefinition" tabindex="-1">Interface: ProtobufNativeDefinition <a class="header-anchor" href="#interface-protobufnativedefinition" aria-label="Permalink to &quot;Interface: ProtobufNativeDefinition&quot;">​</a></h1><p>The definition of a PROTOBUF_NATIVE schema, which the registry stores as JSON.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="filedescriptorset" tabindex="-1">fileDescriptorSet <a class="header-anchor" href="#filedescriptorset" aria-label="Permalink to &quot;fileDescriptorSet&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>fileDescriptorSet</strong>: <code>string</code></p></blockquote><p>A serialized FileDescriptorSet in base64.</p><hr><h3 id="rootfiledescriptorname" tabindex="-1">rootFileDescriptorName <a class="header-anchor" href="#rootfiledescriptorname" aria-label="Permalink to &quot;rootFileDescriptorName&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>rootFileDescriptorName</strong>: <code>string</code></p></blockquote><p>The name of the file that defines the message.</p><hr><h3 id="rootmessagetypename" tabindex="-1">rootMessageTypeName <a class="header-anchor" href="#rootmessagetypename" aria-label="Permalink to &quot;rootMessageTypeName&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>rootMessageTypeName</strong>: <code>string</code></p></blockquote><p>The full name of the message.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/protobuf/interfaces/ProtobufNativeDefinition.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ProtobufNativeDefinition = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ProtobufNativeDefinition as default
};
