import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: SendOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/SendOptions.md","filePath":"reference/api/@pulsewire/client/type-aliases/SendOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/SendOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / SendOptions</p><h1 id="type-alias-sendoptions" tabindex="-1">Type Alias: SendOptions <a class="header-anchor" href="#type-alias-sendoptions" aria-label="Permalink to &quot;Type Alias: SendOptions&quot;">​</a></h1><blockquote><p><strong>SendOptions</strong> = <code>Omit</code>&lt;<a href="./../interfaces/ProducerMessage"><code>ProducerMessage</code></a>, <code>&quot;value&quot;</code> | <code>&quot;data&quot;</code> | <code>&quot;schema&quot;</code>&gt;</p></blockquote><p>Options of <code>client.send</code> and <code>producer.send</code>: the fields of a message besides its value.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/SendOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SendOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SendOptions as default
};
