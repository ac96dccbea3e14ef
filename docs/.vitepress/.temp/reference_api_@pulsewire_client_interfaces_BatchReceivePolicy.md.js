import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: BatchReceivePolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/BatchReceivePolicy.md","filePath":"reference/api/@pulsewire/client/interfaces/BatchReceivePolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/BatchReceivePolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / BatchReceivePolicy</p><h1 id="interface-batchreceivepolicy" tabindex="-1">Interface: BatchReceivePolicy <a class="header-anchor" href="#interface-batchreceivepolicy" aria-label="Permalink to &quot;Interface: BatchReceivePolicy&quot;">​</a></h1><p>Limits of <code>consumer.<wbr>batch<wbr>Receive</code>, which resolves as soon as one of them is reached.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="maxnumbytes" tabindex="-1">maxNumBytes? <a class="header-anchor" href="#maxnumbytes" aria-label="Permalink to &quot;maxNumBytes?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>maxNumBytes?</strong>: <code>number</code></p></blockquote><p>Maximum number of payload bytes. Default 10,485,760 (10 MiB).</p><hr><h3 id="maxnummessages" tabindex="-1">maxNumMessages? <a class="header-anchor" href="#maxnummessages" aria-label="Permalink to &quot;maxNumMessages?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>maxNumMessages?</strong>: <code>number</code></p></blockquote><p>Maximum number of messages. Enlarges a smaller receiver queue. Default: no limit except the receiver queue.</p><hr><h3 id="timeoutms" tabindex="-1">timeoutMs? <a class="header-anchor" href="#timeoutms" aria-label="Permalink to &quot;timeoutMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>timeoutMs?</strong>: <code>number</code></p></blockquote><p>Maximum time to wait, in ms. 0 requires one of the other limits, and waits until that is reached, or until the call has a whole receiver queue and the topic has no more messages. Default 100.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/BatchReceivePolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BatchReceivePolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BatchReceivePolicy as default
};
