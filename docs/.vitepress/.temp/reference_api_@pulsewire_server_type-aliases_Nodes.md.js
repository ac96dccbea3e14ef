import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: Nodes","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/Nodes.md","filePath":"reference/api/@pulsewire/server/type-aliases/Nodes.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/Nodes.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / Nodes</p><h1 id="type-alias-nodes" tabindex="-1">Type Alias: Nodes <a class="header-anchor" href="#type-alias-nodes" aria-label="Permalink to &quot;Type Alias: Nodes&quot;">​</a></h1><blockquote><p><strong>Nodes</strong> = <code>string</code> | readonly <code>string</code>[]</p></blockquote><p>The name of one node, or a list of names. Brokers are named <code>broker-0</code>, bookies by their <code>host:port</code>, and the metadata store <code>metadata</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/Nodes.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Nodes = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Nodes as default
};
