import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: CloseOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/CloseOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/CloseOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/CloseOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / CloseOptions</p><h1 id="interface-closeoptions" tabindex="-1">Interface: CloseOptions <a class="header-anchor" href="#interface-closeoptions" aria-label="Permalink to &quot;Interface: CloseOptions&quot;">​</a></h1><p>Options of <code>consumer.close</code> and <code>client.close</code>.</p><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./DrainOptions"><code>DrainOptions</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="drain" tabindex="-1">drain? <a class="header-anchor" href="#drain" aria-label="Permalink to &quot;drain?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>drain?</strong>: <code>boolean</code></p></blockquote><p>Finishes the messages in progress before closing, so that they are not delivered again. Waits until every received message is acknowledged, negatively acknowledged or retried later, and until the broker has confirmed this. A client also waits for its transactions and sends. Without <code>drain</code>, a close still waits for running handlers. Default false.</p><hr><h3 id="timeoutms" tabindex="-1">timeoutMs? <a class="header-anchor" href="#timeoutms" aria-label="Permalink to &quot;timeoutMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>timeoutMs?</strong>: <code>number</code></p></blockquote><p>Maximum time in ms to wait for running work. Afterwards, closes anyway, and the broker delivers the unfinished messages again. A drain then resolves with <code>drained: false</code>, at most half a second later. Without <code>drain</code>, a client still waits for the sends of its connected producers. A fraction is rounded up, and a negative time means now. Default: the client&#39;s <code>operationTimeoutMs</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/CloseOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CloseOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CloseOptions as default
};
