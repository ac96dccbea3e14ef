import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: createClient()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/functions/createClient.md","filePath":"reference/api/@pulsewire/client/functions/createClient.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/functions/createClient.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / createClient</p><h1 id="function-createclient" tabindex="-1">Function: createClient() <a class="header-anchor" href="#function-createclient" aria-label="Permalink to &quot;Function: createClient()&quot;">​</a></h1><blockquote><p><strong>createClient</strong>(<code>options</code>): <a href="./../interfaces/PulsarClient"><code>PulsarClient</code></a></p></blockquote><p>Creates a client. Same as <code>new Pulsar<wbr>Client(options)</code>.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="options" tabindex="-1">options <a class="header-anchor" href="#options" aria-label="Permalink to &quot;options&quot;">​</a></h3><p><a href="./../interfaces/PulsarClientOptions"><code>PulsarClientOptions</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><a href="./../interfaces/PulsarClient"><code>PulsarClient</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/functions/createClient.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const createClient = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  createClient as default
};
