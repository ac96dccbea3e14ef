import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: EncryptedDataKey","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/EncryptedDataKey.md","filePath":"reference/api/@pulsewire/client/interfaces/EncryptedDataKey.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/EncryptedDataKey.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / EncryptedDataKey</p><h1 id="interface-encrypteddatakey" tabindex="-1">Interface: EncryptedDataKey <a class="header-anchor" href="#interface-encrypteddatakey" aria-label="Permalink to &quot;Interface: EncryptedDataKey&quot;">​</a></h1><p>The key that encrypts a message, itself encrypted with a public key.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="metadata" tabindex="-1">metadata <a class="header-anchor" href="#metadata" aria-label="Permalink to &quot;metadata&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>metadata</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code>&gt;&gt;</p></blockquote><p>The metadata of the public key.</p><hr><h3 id="value" tabindex="-1">value <a class="header-anchor" href="#value" aria-label="Permalink to &quot;value&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>value</strong>: <code>Uint8Array</code></p></blockquote><p>The encrypted data key.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/EncryptedDataKey.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const EncryptedDataKey = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  EncryptedDataKey as default
};
