import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: OAuth2ClientCredentials","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/OAuth2ClientCredentials.md","filePath":"reference/api/@pulsewire/client/interfaces/OAuth2ClientCredentials.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/OAuth2ClientCredentials.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / OAuth2ClientCredentials</p><h1 id="interface-oauth2clientcredentials" tabindex="-1">Interface: OAuth2ClientCredentials <a class="header-anchor" href="#interface-oauth2clientcredentials" aria-label="Permalink to &quot;Interface: OAuth2ClientCredentials&quot;">​</a></h1><p>The credentials of an OAuth 2.0 client, as in a key file. Other fields are ignored.</p><h2 id="indexable" tabindex="-1">Indexable <a class="header-anchor" href="#indexable" aria-label="Permalink to &quot;Indexable&quot;">​</a></h2><blockquote><p>[<code>name</code>: <code>string</code>]: <code>unknown</code></p></blockquote><p>Other fields of a key file, such as <code>type</code> and <code>client_email</code>, are ignored.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="client-id" tabindex="-1">client_id <a class="header-anchor" href="#client-id" aria-label="Permalink to &quot;client\\_id&quot;">​</a></h3><blockquote><p><strong>client_id</strong>: <code>string</code></p></blockquote><p>The id of the client at the issuer.</p><hr><h3 id="client-secret" tabindex="-1">client_secret <a class="header-anchor" href="#client-secret" aria-label="Permalink to &quot;client\\_secret&quot;">​</a></h3><blockquote><p><strong>client_secret</strong>: <code>string</code></p></blockquote><p>The secret of the client.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/OAuth2ClientCredentials.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const OAuth2ClientCredentials = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  OAuth2ClientCredentials as default
};
