import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Authentication","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/Authentication.md","filePath":"reference/api/@pulsewire/server/interfaces/Authentication.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/Authentication.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / Authentication</p><h1 id="interface-authentication" tabindex="-1">Interface: Authentication <a class="header-anchor" href="#interface-authentication" aria-label="Permalink to &quot;Interface: Authentication&quot;">​</a></h1><p>Accepted credentials.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="expiresatms" tabindex="-1">expiresAtMs? <a class="header-anchor" href="#expiresatms" aria-label="Permalink to &quot;expiresAtMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>expiresAtMs?</strong>: <code>number</code></p></blockquote><p>When the credentials expire, in ms since 1970. The broker then requests new credentials from the client. Default: never.</p><hr><h3 id="role" tabindex="-1">role <a class="header-anchor" href="#role" aria-label="Permalink to &quot;role&quot;">​</a></h3><blockquote><p><strong>role</strong>: <code>string</code></p></blockquote><p>The role of the client.</p><hr><h3 id="roles" tabindex="-1">roles? <a class="header-anchor" href="#roles" aria-label="Permalink to &quot;roles?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>roles?</strong>: readonly <code>string</code>[]</p></blockquote><p>The roles whose permissions the client has. Any of them is enough. Default: <code>role</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/Authentication.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Authentication = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Authentication as default
};
