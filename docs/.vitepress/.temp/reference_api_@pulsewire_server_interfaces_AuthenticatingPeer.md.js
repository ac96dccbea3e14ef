import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: AuthenticatingPeer","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/AuthenticatingPeer.md","filePath":"reference/api/@pulsewire/server/interfaces/AuthenticatingPeer.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/AuthenticatingPeer.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / AuthenticatingPeer</p><h1 id="interface-authenticatingpeer" tabindex="-1">Interface: AuthenticatingPeer <a class="header-anchor" href="#interface-authenticatingpeer" aria-label="Permalink to &quot;Interface: AuthenticatingPeer&quot;">​</a></h1><p>The connection that the credentials arrived on.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="peercertificate" tabindex="-1">peerCertificate <a class="header-anchor" href="#peercertificate" aria-label="Permalink to &quot;peerCertificate&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>peerCertificate</strong>: <code>Uint8Array</code>&lt;<code>ArrayBufferLike</code>&gt; | <code>undefined</code></p></blockquote><p>The client&#39;s certificate in DER format, if TLS verified one.</p><hr><h3 id="remoteaddress" tabindex="-1">remoteAddress <a class="header-anchor" href="#remoteaddress" aria-label="Permalink to &quot;remoteAddress&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>remoteAddress</strong>: <code>string</code></p></blockquote><p><code>host:port</code> of the client, if known.</p><hr><h3 id="transport" tabindex="-1">transport <a class="header-anchor" href="#transport" aria-label="Permalink to &quot;transport&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>transport</strong>: <code>&quot;http&quot;</code> | <code>Transport</code></p></blockquote><p>How the client is connected.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/AuthenticatingPeer.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AuthenticatingPeer = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AuthenticatingPeer as default
};
