import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: HttpContext","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/HttpContext.md","filePath":"reference/api/@pulsewire/server/interfaces/HttpContext.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/HttpContext.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / HttpContext</p><h1 id="interface-httpcontext" tabindex="-1">Interface: HttpContext <a class="header-anchor" href="#interface-httpcontext" aria-label="Permalink to &quot;Interface: HttpContext&quot;">​</a></h1><p>Information about an HTTP request: its broker and its client.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="broker" tabindex="-1">broker <a class="header-anchor" href="#broker" aria-label="Permalink to &quot;broker&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>broker</strong>: <a href="./BrokerInfo"><code>BrokerInfo</code></a></p></blockquote><p>The broker that received the request.</p><hr><h3 id="originalrole" tabindex="-1">originalRole? <a class="header-anchor" href="#originalrole" aria-label="Permalink to &quot;originalRole?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>originalRole?</strong>: <code>string</code></p></blockquote><p>The role of the client if <code>role</code> is a proxy&#39;s. Undefined without a proxy.</p><hr><h3 id="remoteaddress" tabindex="-1">remoteAddress <a class="header-anchor" href="#remoteaddress" aria-label="Permalink to &quot;remoteAddress&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>remoteAddress</strong>: <code>string</code></p></blockquote><p><code>host:port</code> of the client.</p><hr><h3 id="role" tabindex="-1">role <a class="header-anchor" href="#role" aria-label="Permalink to &quot;role&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>role</strong>: <code>string</code> | <code>undefined</code></p></blockquote><p>The role that the <code>authenticator</code> returned for the client, or <code>undefined</code> without an authenticator.</p><hr><h3 id="roles" tabindex="-1">roles? <a class="header-anchor" href="#roles" aria-label="Permalink to &quot;roles?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>roles?</strong>: readonly <code>string</code>[]</p></blockquote><p>The roles whose permissions apply instead of those of <code>role</code>, if the credentials list several.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/HttpContext.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const HttpContext = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  HttpContext as default
};
