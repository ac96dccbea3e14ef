import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: EncryptionKey","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/EncryptionKey.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/EncryptionKey.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/EncryptionKey.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / EncryptionKey</p><h1 id="interface-encryptionkey" tabindex="-1">Interface: EncryptionKey <a class="header-anchor" href="#interface-encryptionkey" aria-label="Permalink to &quot;Interface: EncryptionKey&quot;">​</a></h1><p>A data key that encrypts a message, itself encrypted with a public key.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="key" tabindex="-1">key <a class="header-anchor" href="#key" aria-label="Permalink to &quot;key&quot;">​</a></h3><blockquote><p><strong>key</strong>: <code>string</code></p></blockquote><p>The name of the public key.</p><hr><h3 id="metadata" tabindex="-1">metadata <a class="header-anchor" href="#metadata" aria-label="Permalink to &quot;metadata&quot;">​</a></h3><blockquote><p><strong>metadata</strong>: <code>object</code></p></blockquote><p>The metadata of the public key.</p><h4 id="index-signature" tabindex="-1">Index Signature <a class="header-anchor" href="#index-signature" aria-label="Permalink to &quot;Index Signature&quot;">​</a></h4><p>[<code>key</code>: <code>string</code>]: <code>string</code></p><hr><h3 id="value" tabindex="-1">value <a class="header-anchor" href="#value" aria-label="Permalink to &quot;value&quot;">​</a></h3><blockquote><p><strong>value</strong>: <code>Buffer</code></p></blockquote><p>The encrypted data key.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/EncryptionKey.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const EncryptionKey = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  EncryptionKey as default
};
