import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: PulsarErrorCode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/PulsarErrorCode.md","filePath":"reference/api/@pulsewire/client/type-aliases/PulsarErrorCode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/PulsarErrorCode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / PulsarErrorCode</p><h1 id="type-alias-pulsarerrorcode" tabindex="-1">Type Alias: PulsarErrorCode <a class="header-anchor" href="#type-alias-pulsarerrorcode" aria-label="Permalink to &quot;Type Alias: PulsarErrorCode&quot;">​</a></h1><blockquote><p><strong>PulsarErrorCode</strong> = <a href="./ClientErrorCode"><code>ClientErrorCode</code></a> | <a href="./ServerErrorName"><code>ServerErrorName</code></a></p></blockquote><p>Every code of a <code>PulsarError</code>: the client&#39;s own codes, and the names of the broker&#39;s errors.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/PulsarErrorCode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarErrorCode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarErrorCode as default
};
