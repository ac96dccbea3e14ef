import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: DeadLetterPolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/DeadLetterPolicy.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/DeadLetterPolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/DeadLetterPolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / DeadLetterPolicy</p><h1 id="interface-deadletterpolicy" tabindex="-1">Interface: DeadLetterPolicy <a class="header-anchor" href="#interface-deadletterpolicy" aria-label="Permalink to &quot;Interface: DeadLetterPolicy&quot;">​</a></h1><p>Determines when messages move to the dead-letter topic.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="deadlettertopic" tabindex="-1">deadLetterTopic <a class="header-anchor" href="#deadlettertopic" aria-label="Permalink to &quot;deadLetterTopic&quot;">​</a></h3><blockquote><p><strong>deadLetterTopic</strong>: <code>string</code></p></blockquote><p>The dead-letter topic.</p><hr><h3 id="initialsubscriptionname" tabindex="-1">initialSubscriptionName? <a class="header-anchor" href="#initialsubscriptionname" aria-label="Permalink to &quot;initialSubscriptionName?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>initialSubscriptionName?</strong>: <code>string</code></p></blockquote><p>A subscription to create together with the dead-letter topic, so that its messages are kept.</p><hr><h3 id="maxredelivercount" tabindex="-1">maxRedeliverCount? <a class="header-anchor" href="#maxredelivercount" aria-label="Permalink to &quot;maxRedeliverCount?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>maxRedeliverCount?</strong>: <code>number</code></p></blockquote><p>Number of redeliveries before a message moves to the dead-letter topic. Default: no limit.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/DeadLetterPolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const DeadLetterPolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  DeadLetterPolicy as default
};
