import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: HttpHandler","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/HttpHandler.md","filePath":"reference/api/@pulsewire/server/type-aliases/HttpHandler.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/HttpHandler.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / HttpHandler</p><h1 id="type-alias-httphandler" tabindex="-1">Type Alias: HttpHandler <a class="header-anchor" href="#type-alias-httphandler" aria-label="Permalink to &quot;Type Alias: HttpHandler&quot;">​</a></h1><blockquote><p><strong>HttpHandler</strong> = (<code>request</code>, <code>context</code>) =&gt; <code>Promise</code>&lt;<code>Response</code>&gt;</p></blockquote><p>Answers HTTP requests.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="request" tabindex="-1">request <a class="header-anchor" href="#request" aria-label="Permalink to &quot;request&quot;">​</a></h3><p><code>Request</code></p><h3 id="context" tabindex="-1">context <a class="header-anchor" href="#context" aria-label="Permalink to &quot;context&quot;">​</a></h3><p><a href="./../interfaces/HttpContext"><code>HttpContext</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>Promise</code>&lt;<code>Response</code>&gt;</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/HttpHandler.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const HttpHandler = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  HttpHandler as default
};
