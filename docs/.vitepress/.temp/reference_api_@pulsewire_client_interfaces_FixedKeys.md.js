import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: FixedKeys","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/FixedKeys.md","filePath":"reference/api/@pulsewire/client/interfaces/FixedKeys.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/FixedKeys.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / FixedKeys</p><h1 id="interface-fixedkeys" tabindex="-1">Interface: FixedKeys <a class="header-anchor" href="#interface-fixedkeys" aria-label="Permalink to &quot;Interface: FixedKeys&quot;">​</a></h1><p>The keys for <code>fixedKeys</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="passphrase" tabindex="-1">passphrase? <a class="header-anchor" href="#passphrase" aria-label="Permalink to &quot;passphrase?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>passphrase?</strong>: <code>string</code></p></blockquote><p>The passphrase of the private keys. Keys without a passphrase ignore it.</p><hr><h3 id="privatekeys" tabindex="-1">privateKeys? <a class="header-anchor" href="#privatekeys" aria-label="Permalink to &quot;privateKeys?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>privateKeys?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code> | <code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;&gt;&gt;</p></blockquote><p>Private keys in PEM format by name, for consumers.</p><hr><h3 id="publickeys" tabindex="-1">publicKeys? <a class="header-anchor" href="#publickeys" aria-label="Permalink to &quot;publicKeys?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>publicKeys?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>string</code> | <code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt;&gt;&gt;</p></blockquote><p>Public keys in PEM format by name, for producers.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/FixedKeys.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const FixedKeys = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  FixedKeys as default
};
