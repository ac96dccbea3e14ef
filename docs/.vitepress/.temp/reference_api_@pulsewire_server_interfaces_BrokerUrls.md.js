import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: BrokerUrls","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/BrokerUrls.md","filePath":"reference/api/@pulsewire/server/interfaces/BrokerUrls.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/BrokerUrls.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / BrokerUrls</p><h1 id="interface-brokerurls" tabindex="-1">Interface: BrokerUrls <a class="header-anchor" href="#interface-brokerurls" aria-label="Permalink to &quot;Interface: BrokerUrls&quot;">​</a></h1><p>The addresses of a broker.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="brokerid" tabindex="-1">brokerId <a class="header-anchor" href="#brokerid" aria-label="Permalink to &quot;brokerId&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>brokerId</strong>: <code>string</code></p></blockquote><p><code>host:port</code> of the HTTP port, which identifies the broker in Pulsar.</p><hr><h3 id="listeners" tabindex="-1">listeners? <a class="header-anchor" href="#listeners" aria-label="Permalink to &quot;listeners?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>listeners?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>ListenerUrls</code>&gt;&gt;</p></blockquote><p>The URLs for clients of each listener, if the setting <code>advertisedListeners</code> names any.</p><hr><h3 id="serviceurl" tabindex="-1">serviceUrl <a class="header-anchor" href="#serviceurl" aria-label="Permalink to &quot;serviceUrl&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>serviceUrl</strong>: <code>string</code></p></blockquote><p>URL of the binary protocol, <code>pulsar://host:port</code>.</p><hr><h3 id="serviceurltls" tabindex="-1">serviceUrlTls <a class="header-anchor" href="#serviceurltls" aria-label="Permalink to &quot;serviceUrlTls&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>serviceUrlTls</strong>: <code>string</code> | <code>undefined</code></p></blockquote><p>URL of the binary protocol over TLS, if enabled.</p><hr><h3 id="webserviceurl" tabindex="-1">webServiceUrl <a class="header-anchor" href="#webserviceurl" aria-label="Permalink to &quot;webServiceUrl&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>webServiceUrl</strong>: <code>string</code></p></blockquote><p>URL of the admin REST API, <code>http://host:port</code>.</p><hr><h3 id="webserviceurltls" tabindex="-1">webServiceUrlTls <a class="header-anchor" href="#webserviceurltls" aria-label="Permalink to &quot;webServiceUrlTls&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>webServiceUrlTls</strong>: <code>string</code> | <code>undefined</code></p></blockquote><p>URL of the admin REST API over TLS, if enabled.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/BrokerUrls.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BrokerUrls = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BrokerUrls as default
};
