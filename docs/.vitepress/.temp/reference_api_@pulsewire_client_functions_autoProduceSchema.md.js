import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: autoProduceSchema()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/autoProduceSchema.md","filePath":"reference/api/@pulsewire/client/functions/autoProduceSchema.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/autoProduceSchema.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / autoProduceSchema</p><h1 id="function-autoproduceschema" tabindex="-1">Function: autoProduceSchema() <a class="header-anchor" href="#function-autoproduceschema" aria-label="Permalink to &quot;Function: autoProduceSchema()&quot;">​</a></h1><blockquote><p><strong>autoProduceSchema</strong>(...<code>formats</code>): <a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;&gt;</p></blockquote><p>Sends payloads that are already encoded. Uses the topic&#39;s schema, and rejects payloads that do not match it. If the schema has the type AVRO or PROTOBUF_NATIVE, pass its format. Without it, <code>createProducer</code> rejects.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="formats" tabindex="-1">formats <a class="header-anchor" href="#formats" aria-label="Permalink to &quot;formats&quot;">​</a></h3><p>...<a href="./../interfaces/SchemaFormat"><code>SchemaFormat</code></a>[]</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/Schema"><code>Schema</code></a>&lt;<code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/autoProduceSchema.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const autoProduceSchema = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  autoProduceSchema as default
};
