import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: avroFormat()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/avro/functions/avroFormat.md","filePath":"reference/api/@pulsewire/client/avro/functions/avroFormat.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/avro/functions/avroFormat.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/avro</a> / avroFormat</p><h1 id="function-avroformat" tabindex="-1">Function: avroFormat() <a class="header-anchor" href="#function-avroformat" aria-label="Permalink to &quot;Function: avroFormat()&quot;">​</a></h1><blockquote><p><strong>avroFormat</strong>(<code>options?</code>): <a href="./../../interfaces/SchemaFormat"><code>SchemaFormat</code></a></p></blockquote><p>Enables <code>autoConsumeSchema</code> and <code>autoProduceSchema</code> to read AVRO.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options? <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options?&quot;">​</a></h3><h4 id="logicaltypes" tabindex="-1">logicalTypes? <a class="header-anchor" href="#logicaltypes" aria-label="Permalink to &quot;logicalTypes?&quot;">​</a></h4><p><code>boolean</code></p><p>Whether values have the meaning of their logical type, as in <code>avroSchema</code>. Default false.</p><h4 id="longs" tabindex="-1">longs? <a class="header-anchor" href="#longs" aria-label="Permalink to &quot;longs?&quot;">​</a></h4><p><code>AvroLongs</code></p><p>The type of received 64-bit numbers, as in <code>avroSchema</code>.</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../../interfaces/SchemaFormat"><code>SchemaFormat</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/avro/functions/avroFormat.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const avroFormat = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  avroFormat as default
};
