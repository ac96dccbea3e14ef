import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: BlockedKey","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/BlockedKey.md","filePath":"reference/api/@pulsewire/client/interfaces/BlockedKey.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/BlockedKey.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / BlockedKey</p><h1 id="interface-blockedkey" tabindex="-1">Interface: BlockedKey <a class="header-anchor" href="#interface-blockedkey" aria-label="Permalink to &quot;Interface: BlockedKey&quot;">​</a></h1><p>A key whose first message keeps failing, in a consumer that orders by key and has received nothing new.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="key" tabindex="-1">key <a class="header-anchor" href="#key" aria-label="Permalink to &quot;key&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>key</strong>: <code>string</code></p></blockquote><p>The key of the messages, or their ordering key as text.</p><hr><h3 id="messages" tabindex="-1">messages <a class="header-anchor" href="#messages" aria-label="Permalink to &quot;messages&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>messages</strong>: <code>number</code></p></blockquote><p>The number of messages with this key that the consumer holds.</p><hr><h3 id="subscription" tabindex="-1">subscription <a class="header-anchor" href="#subscription" aria-label="Permalink to &quot;subscription&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>subscription</strong>: <code>string</code></p></blockquote><p>The name of the subscription.</p><hr><h3 id="topic" tabindex="-1">topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>topic</strong>: <code>string</code></p></blockquote><p>The full name of the topic or partition.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/BlockedKey.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BlockedKey = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BlockedKey as default
};
