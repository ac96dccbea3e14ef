import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ConsumerCryptoFailureAction","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ConsumerCryptoFailureAction.md","filePath":"reference/api/@pulsewire/client/type-aliases/ConsumerCryptoFailureAction.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ConsumerCryptoFailureAction.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ConsumerCryptoFailureAction</p><h1 id="type-alias-consumercryptofailureaction" tabindex="-1">Type Alias: ConsumerCryptoFailureAction <a class="header-anchor" href="#type-alias-consumercryptofailureaction" aria-label="Permalink to &quot;Type Alias: ConsumerCryptoFailureAction&quot;">​</a></h1><blockquote><p><strong>ConsumerCryptoFailureAction</strong> = <code>&quot;FAIL&quot;</code> | <code>&quot;DISCARD&quot;</code> | <code>&quot;CONSUME&quot;</code></p></blockquote><p>What happens to messages that cannot be decrypted.</p><ul><li><code>FAIL</code>: they are not delivered and stay unacknowledged, so that a consumer with the key can receive them.</li><li><code>DISCARD</code>: they are acknowledged and dropped.</li><li><code>CONSUME</code>: they are delivered encrypted. See <code>message.<wbr>encryption<wbr>Context</code>.</li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ConsumerCryptoFailureAction.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ConsumerCryptoFailureAction = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ConsumerCryptoFailureAction as default
};
