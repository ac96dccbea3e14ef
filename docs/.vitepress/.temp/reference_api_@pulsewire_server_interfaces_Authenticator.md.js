import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Authenticator","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/Authenticator.md","filePath":"reference/api/@pulsewire/server/interfaces/Authenticator.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/Authenticator.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / Authenticator</p><h1 id="interface-authenticator" tabindex="-1">Interface: Authenticator <a class="header-anchor" href="#interface-authenticator" aria-label="Permalink to &quot;Interface: Authenticator&quot;">​</a></h1><p>Authenticates clients on the binary port, over WebSocket, and for each HTTP request.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="authenticate" tabindex="-1">authenticate() <a class="header-anchor" href="#authenticate" aria-label="Permalink to &quot;authenticate()&quot;">​</a></h3><blockquote><p><strong>authenticate</strong>(<code>method</code>, <code>data</code>, <code>peer</code>): <code>Promise</code>&lt;<a href="./../type-aliases/AuthenticationOutcome"><code>Authentication<wbr>Outcome</code></a>&gt;</p></blockquote><p>Checks the credentials in a CONNECT command, in the answer to a challenge, or in an HTTP request. If the returned promise rejects, the connection closes with <code>AuthenticationError</code>, or with the code of the <code>BrokerError</code> that the promise rejects with. An HTTP request gets status 401.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="method" tabindex="-1">method <a class="header-anchor" href="#method" aria-label="Permalink to &quot;method&quot;">​</a></h5><p><code>string</code></p><p>The authentication method that the client names, or <code>none</code> if the client names no method. A client with a certificate can also have the method <code>none</code>, so check <code>peer.peerCertificate</code>. An HTTP request with a certificate and no other credentials has the method <code>tls</code>.</p><h5 id="data" tabindex="-1">data <a class="header-anchor" href="#data" aria-label="Permalink to &quot;data&quot;">​</a></h5><p><code>Uint8Array</code></p><h5 id="peer" tabindex="-1">peer <a class="header-anchor" href="#peer" aria-label="Permalink to &quot;peer&quot;">​</a></h5><p><a href="./AuthenticatingPeer"><code>AuthenticatingPeer</code></a></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>Promise</code>&lt;<a href="./../type-aliases/AuthenticationOutcome"><code>Authentication<wbr>Outcome</code></a>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/Authenticator.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Authenticator = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Authenticator as default
};
