import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: PulsarVersion","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/PulsarVersion.md","filePath":"reference/api/@pulsewire/server/type-aliases/PulsarVersion.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/PulsarVersion.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / PulsarVersion</p><h1 id="type-alias-pulsarversion" tabindex="-1">Type Alias: PulsarVersion <a class="header-anchor" href="#type-alias-pulsarversion" aria-label="Permalink to &quot;Type Alias: PulsarVersion&quot;">​</a></h1><blockquote><p><strong>PulsarVersion</strong> = <em>typeof</em> <code>PULSAR_VERSIONS</code>[<code>number</code>]</p></blockquote><p>A version of Pulsar that the server can behave as, or <code>none</code> for its own behaviour.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/PulsarVersion.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarVersion = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarVersion as default
};
