import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: PulsarStatus","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/nestjs/type-aliases/PulsarStatus.md","filePath":"reference/api/@pulsewire/client/nestjs/type-aliases/PulsarStatus.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/nestjs/type-aliases/PulsarStatus.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/nestjs</a> / PulsarStatus</p><h1 id="type-alias-pulsarstatus" tabindex="-1">Type Alias: PulsarStatus <a class="header-anchor" href="#type-alias-pulsarstatus" aria-label="Permalink to &quot;Type Alias: PulsarStatus&quot;">​</a></h1><blockquote><p><strong>PulsarStatus</strong> = <code>&quot;connected&quot;</code> | <code>&quot;reconnecting&quot;</code> | <code>&quot;disconnected&quot;</code></p></blockquote><p>The state of a transport. It is <code>reconnecting</code> while a producer or consumer has no connection. With an existing client, use its option <code>onConnectionChange</code> instead.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/nestjs/type-aliases/PulsarStatus.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarStatus = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarStatus as default
};
