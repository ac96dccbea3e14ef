import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: EncryptionKeyInfo","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/EncryptionKeyInfo.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/EncryptionKeyInfo.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/EncryptionKeyInfo.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / EncryptionKeyInfo</p><h1 id="interface-encryptionkeyinfo" tabindex="-1">Interface: EncryptionKeyInfo <a class="header-anchor" href="#interface-encryptionkeyinfo" aria-label="Permalink to &quot;Interface: EncryptionKeyInfo&quot;">​</a></h1><p>A key for end-to-end encryption.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="key" tabindex="-1">key <a class="header-anchor" href="#key" aria-label="Permalink to &quot;key&quot;">​</a></h3><blockquote><p><strong>key</strong>: <code>Buffer</code></p></blockquote><p>The key in PEM format.</p><hr><h3 id="metadata" tabindex="-1">metadata <a class="header-anchor" href="#metadata" aria-label="Permalink to &quot;metadata&quot;">​</a></h3><blockquote><p><strong>metadata</strong>: <code>object</code></p></blockquote><p>Metadata that is sent with each message and passed to the consumer&#39;s <code>getPrivateKey</code>.</p><h4 id="index-signature" tabindex="-1">Index Signature <a class="header-anchor" href="#index-signature" aria-label="Permalink to &quot;Index Signature&quot;">​</a></h4><p>[<code>key</code>: <code>string</code>]: <code>string</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/EncryptionKeyInfo.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const EncryptionKeyInfo = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  EncryptionKeyInfo as default
};
