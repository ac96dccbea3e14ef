import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ProducerCryptoFailureAction","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ProducerCryptoFailureAction.md","filePath":"reference/api/@pulsewire/client/type-aliases/ProducerCryptoFailureAction.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ProducerCryptoFailureAction.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ProducerCryptoFailureAction</p><h1 id="type-alias-producercryptofailureaction" tabindex="-1">Type Alias: ProducerCryptoFailureAction <a class="header-anchor" href="#type-alias-producercryptofailureaction" aria-label="Permalink to &quot;Type Alias: ProducerCryptoFailureAction&quot;">​</a></h1><blockquote><p><strong>ProducerCryptoFailureAction</strong> = <code>&quot;FAIL&quot;</code> | <code>&quot;SEND&quot;</code></p></blockquote><p>What happens to messages that cannot be encrypted: <code>FAIL</code> rejects them, <code>SEND</code> sends them unencrypted.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ProducerCryptoFailureAction.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ProducerCryptoFailureAction = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ProducerCryptoFailureAction as default
};
