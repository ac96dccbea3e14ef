import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: StallKind","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/StallKind.md","filePath":"reference/api/@pulsewire/client/type-aliases/StallKind.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/StallKind.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / StallKind</p><h1 id="type-alias-stallkind" tabindex="-1">Type Alias: StallKind <a class="header-anchor" href="#type-alias-stallkind" aria-label="Permalink to &quot;Type Alias: StallKind&quot;">​</a></h1><blockquote><p><strong>StallKind</strong> = <code>&quot;outage&quot;</code> | <code>&quot;paused&quot;</code> | <code>&quot;failingHandler&quot;</code> | <code>&quot;slowHandler&quot;</code> | <code>&quot;deadLetterTopic&quot;</code> | <code>&quot;retryTopic&quot;</code> | <code>&quot;decryption&quot;</code> | <code>&quot;schema&quot;</code> | <code>&quot;codec&quot;</code> | <code>&quot;disconnected&quot;</code> | <code>&quot;subscribe&quot;</code> | <code>&quot;producer&quot;</code> | <code>&quot;send&quot;</code> | <code>&quot;inFlight&quot;</code> | <code>&quot;failingKey&quot;</code> | <code>&quot;full&quot;</code></p></blockquote><p>What stops progress:</p><ul><li><code>outage</code>: a consumer pauses, because of an <code>UnavailableError</code>, its circuit breaker, or trouble with the cluster.</li><li><code>paused</code>: the application has called <code>pause</code>.</li><li><code>failingHandler</code>: messages wait while all calls of a handler fail.</li><li><code>slowHandler</code>: a call of a handler or of its probe has not returned.</li><li><code>deadLetterTopic</code>, <code>retryTopic</code>: failed messages cannot be stored there.</li><li><code>decryption</code>, <code>schema</code>, <code>codec</code>: a partition waits for a key, a schema, or the code for a compression type.</li><li><code>disconnected</code>: a producer, consumer or reader has had no connection for 5 s.</li><li><code>subscribe</code>: a consumer cannot subscribe to a new partition or topic.</li><li><code>producer</code>: <code>client.send</code> cannot open a producer, or a producer waits for exclusive access.</li><li><code>send</code>: the broker has not confirmed a message for 10 s.</li><li><code>inFlight</code>: <code>messages$</code> waits, because the application settles none of its deliveries, or an operator has dropped some.</li><li><code>failingKey</code>: messages wait behind a failed one of their key.</li><li><code>full</code>: delayed messages, or failed ones and those behind them, fill the memory limit, or the broker&#39;s limit.</li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/StallKind.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const StallKind = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  StallKind as default
};
