import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Class: PulsarModule","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/nestjs/classes/PulsarModule.md","filePath":"reference/api/@pulsewire/client/nestjs/classes/PulsarModule.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/nestjs/classes/PulsarModule.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/nestjs</a> / PulsarModule</p><h1 id="class-pulsarmodule" tabindex="-1">Class: PulsarModule <a class="header-anchor" href="#class-pulsarmodule" aria-label="Permalink to &quot;Class: PulsarModule&quot;">​</a></h1><p>Import it in the root module of an application with a <code>ServerPulsar</code>. It drains the handlers before Nest destroys any provider, and warns if they start before the providers are initialized.</p><p>Before Nest 11.1.4, it finds the server only among the providers: add <code>{ provide: Server<wbr>Pulsar, use<wbr>Value: server }</code>.</p><h2 id="constructors" tabindex="-1">Constructors <a class="header-anchor" href="#constructors" aria-label="Permalink to &quot;Constructors&quot;">​</a></h2><h3 id="constructor" tabindex="-1">Constructor <a class="header-anchor" href="#constructor" aria-label="Permalink to &quot;Constructor&quot;">​</a></h3><blockquote><p><strong>new PulsarModule</strong>(): <code>PulsarModule</code></p></blockquote><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>PulsarModule</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/nestjs/classes/PulsarModule.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarModule = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarModule as default
};
