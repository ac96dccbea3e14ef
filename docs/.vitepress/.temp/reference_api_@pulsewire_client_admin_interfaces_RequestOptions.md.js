import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: RequestOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/RequestOptions.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/RequestOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/RequestOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / RequestOptions</p><h1 id="interface-requestoptions" tabindex="-1">Interface: RequestOptions <a class="header-anchor" href="#interface-requestoptions" aria-label="Permalink to &quot;Interface: RequestOptions&quot;">​</a></h1><p>Options of every admin request.</p><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./AdminRequest"><code>AdminRequest</code></a></li><li><a href="./PolicyOptions"><code>PolicyOptions</code></a></li><li><a href="./SplitOptions"><code>SplitOptions</code></a></li><li><a href="./UnloadBundleOptions"><code>UnloadBundleOptions</code></a></li><li><a href="./DeleteSubscriptionOptions"><code>Delete<wbr>Subscription<wbr>Options</code></a></li><li><a href="./DeleteOptions"><code>DeleteOptions</code></a></li><li><a href="./CreateTopicOptions"><code>CreateTopicOptions</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="signal" tabindex="-1">signal? <a class="header-anchor" href="#signal" aria-label="Permalink to &quot;signal?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>signal?</strong>: <code>AbortSignal</code></p></blockquote><p>Rejects the request with code <code>Aborted</code> when the signal is aborted.</p><hr><h3 id="timeoutms" tabindex="-1">timeoutMs? <a class="header-anchor" href="#timeoutms" aria-label="Permalink to &quot;timeoutMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>timeoutMs?</strong>: <code>number</code></p></blockquote><p>Time limit for the request to one host, in ms. Default: the <code>timeoutMs</code> of the admin client.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/RequestOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const RequestOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  RequestOptions as default
};
