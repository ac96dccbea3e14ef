import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: MessageRoutingMode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/MessageRoutingMode.md","filePath":"reference/api/@pulsewire/client/type-aliases/MessageRoutingMode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/MessageRoutingMode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / MessageRoutingMode</p><h1 id="type-alias-messageroutingmode" tabindex="-1">Type Alias: MessageRoutingMode <a class="header-anchor" href="#type-alias-messageroutingmode" aria-label="Permalink to &quot;Type Alias: MessageRoutingMode&quot;">​</a></h1><blockquote><p><strong>MessageRoutingMode</strong> = <code>&quot;Round<wbr>Robin<wbr>Partition&quot;</code> | <code>&quot;SinglePartition&quot;</code> | <code>&quot;CustomPartition&quot;</code></p></blockquote><p>How messages without a key are distributed to partitions. In the first two modes, messages with a key go to the partition of its hash.</p><ul><li><code>RoundRobinPartition</code>: one partition after the other, a batch at a time.</li><li><code>SinglePartition</code>: one partition, chosen at random.</li><li><code>CustomPartition</code>: <code>messageRouter</code> chooses the partition of every message.</li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/MessageRoutingMode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MessageRoutingMode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MessageRoutingMode as default
};
