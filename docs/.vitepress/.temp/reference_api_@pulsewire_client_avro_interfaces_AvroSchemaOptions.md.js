import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: AvroSchemaOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/avro/interfaces/AvroSchemaOptions.md","filePath":"reference/api/@pulsewire/client/avro/interfaces/AvroSchemaOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/avro/interfaces/AvroSchemaOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/avro</a> / AvroSchemaOptions</p><h1 id="interface-avroschemaoptions" tabindex="-1">Interface: AvroSchemaOptions <a class="header-anchor" href="#interface-avroschemaoptions" aria-label="Permalink to &quot;Interface: AvroSchemaOptions&quot;">​</a></h1><p>Options of <code>avroSchema</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="avsc" tabindex="-1">avsc? <a class="header-anchor" href="#avsc" aria-label="Permalink to &quot;avsc?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>avsc?</strong>: <code>object</code></p></blockquote><p>Options as for <code>Type.forSchema</code> of the library avsc, such as its <code>logicalTypes</code>, <code>typeHook</code> and <code>wrapUnions</code>.</p><hr><h3 id="logicaltypes" tabindex="-1">logicalTypes? <a class="header-anchor" href="#logicaltypes" aria-label="Permalink to &quot;logicalTypes?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>logicalTypes?</strong>: <code>boolean</code></p></blockquote><p>Whether values have the meaning of their logical type. A <code>timestamp-millis</code> is then a <code>Date</code>. Decimals, UUIDs, dates and other times are exact strings, such as <code>&quot;12.50&quot;</code>. Default false: the values of the underlying types.</p><hr><h3 id="longs" tabindex="-1">longs? <a class="header-anchor" href="#longs" aria-label="Permalink to &quot;longs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>longs?</strong>: <code>AvroLongs</code></p></blockquote><p>The type of received 64-bit numbers. Sent values can have either type. Default: <code>bigint</code>, but a long with attributes, such as a logical type, is a <code>number</code> while it is a safe integer.</p><hr><h3 id="properties-1" tabindex="-1">properties? <a class="header-anchor" href="#properties-1" aria-label="Permalink to &quot;properties?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>properties?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>Metadata to store in the registry with the schema.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/avro/interfaces/AvroSchemaOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AvroSchemaOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AvroSchemaOptions as default
};
