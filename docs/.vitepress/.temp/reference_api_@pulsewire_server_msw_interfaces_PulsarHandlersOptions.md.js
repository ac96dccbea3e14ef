import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: PulsarHandlersOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/msw/interfaces/PulsarHandlersOptions.md","filePath":"reference/api/@pulsewire/server/msw/interfaces/PulsarHandlersOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/msw/interfaces/PulsarHandlersOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/msw</a> / PulsarHandlersOptions</p><h1 id="interface-pulsarhandlersoptions" tabindex="-1">Interface: PulsarHandlersOptions <a class="header-anchor" href="#interface-pulsarhandlersoptions" aria-label="Permalink to &quot;Interface: PulsarHandlersOptions&quot;">​</a></h1><p>Options of <code>pulsarHandlers</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="adminurl" tabindex="-1">adminUrl? <a class="header-anchor" href="#adminurl" aria-label="Permalink to &quot;adminUrl?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>adminUrl?</strong>: <code>string</code></p></blockquote><p>The URL of the admin REST API that the application uses, such as <code>https://<wbr>pulsar.<wbr>example.<wbr>com</code>. Default: the cluster&#39;s URL.</p><hr><h3 id="websocketurl" tabindex="-1">webSocketUrl? <a class="header-anchor" href="#websocketurl" aria-label="Permalink to &quot;webSocketUrl?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>webSocketUrl?</strong>: <code>string</code></p></blockquote><p>The URL that the application connects to, such as <code>wss://<wbr>pulsar.<wbr>example.<wbr>com/<wbr>ws/<wbr>binary</code>. Default: the cluster&#39;s URL.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/msw/interfaces/PulsarHandlersOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarHandlersOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarHandlersOptions as default
};
