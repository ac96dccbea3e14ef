import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: FailureAction","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/FailureAction.md","filePath":"reference/api/@pulsewire/client/type-aliases/FailureAction.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/FailureAction.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / FailureAction</p><h1 id="type-alias-failureaction" tabindex="-1">Type Alias: FailureAction <a class="header-anchor" href="#type-alias-failureaction" aria-label="Permalink to &quot;Type Alias: FailureAction&quot;">​</a></h1><blockquote><p><strong>FailureAction</strong> = <code>&quot;negative<wbr>Acknowledge&quot;</code> | <code>&quot;reconsumeLater&quot;</code> | <code>&quot;deadLetter&quot;</code> | <code>&quot;acknowledge&quot;</code> | <code>&quot;stop&quot;</code></p></blockquote><p>What <code>consumer.run</code> does with a message whose handler has failed:</p><ul><li><code>negativeAcknowledge</code>: processes it again after <code>negative<wbr>Ack<wbr>Redelivery<wbr>Delay<wbr>Ms</code> or <code>negative<wbr>Ack<wbr>Redelivery<wbr>Backoff</code>. A <code>deadLetterPolicy</code> limits the number of attempts.</li><li><code>reconsumeLater</code>: stores it in the retry topic. Needs <code>retryEnable</code>.</li><li><code>deadLetter</code>: moves it to the dead-letter topic now. Needs <code>deadLetterPolicy</code> or <code>retryEnable</code>.</li><li><code>acknowledge</code>: drops it.</li><li><code>stop</code>: returns it to the consumer and ends <code>run</code>, which rejects with the handler&#39;s error.</li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/FailureAction.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const FailureAction = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  FailureAction as default
};
