import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SettleOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/SettleOptions.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/SettleOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/SettleOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / SettleOptions</p><h1 id="interface-settleoptions" tabindex="-1">Interface: SettleOptions <a class="header-anchor" href="#interface-settleoptions" aria-label="Permalink to &quot;Interface: SettleOptions&quot;">​</a></h1><p>Options of <code>t.settle</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="timeoutms" tabindex="-1">timeoutMs? <a class="header-anchor" href="#timeoutms" aria-label="Permalink to &quot;timeoutMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>timeoutMs?</strong>: <code>number</code></p></blockquote><p>Real time after which <code>settle</code> rejects, in ms. Default: 10,000. Under <code>explore</code>, it grows with its <code>timeoutMs</code>.</p><hr><h3 id="untilacknowledged" tabindex="-1">untilAcknowledged? <a class="header-anchor" href="#untilacknowledged" aria-label="Permalink to &quot;untilAcknowledged?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>untilAcknowledged?</strong>: <code>boolean</code></p></blockquote><p>Whether to wait until the application has acknowledged, positively or negatively, each message that it has received. This covers <code>receive</code> loops and batches that a timer flushes. Default: false, but true under <code>explore</code> unless timers are fake.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/SettleOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SettleOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SettleOptions as default
};
