import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SimulatedNodes","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/type-aliases/SimulatedNodes.md","filePath":"reference/api/@pulsewire/server/testing/type-aliases/SimulatedNodes.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/type-aliases/SimulatedNodes.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / SimulatedNodes</p><h1 id="type-alias-simulatednodes" tabindex="-1">Type Alias: SimulatedNodes <a class="header-anchor" href="#type-alias-simulatednodes" aria-label="Permalink to &quot;Type Alias: SimulatedNodes&quot;">​</a></h1><blockquote><p><strong>SimulatedNodes</strong> = <code>string</code> | readonly <code>string</code>[]</p></blockquote><p>The name of one node in a simulation, or a list of names. Brokers have names such as <code>broker-0</code>, bookies have their <code>host:port</code>, and clients have the name given to <code>client(name)</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/type-aliases/SimulatedNodes.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SimulatedNodes = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SimulatedNodes as default
};
