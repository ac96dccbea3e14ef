import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: MessageListener<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/MessageListener.md","filePath":"reference/api/@pulsewire/client/type-aliases/MessageListener.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/MessageListener.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / MessageListener</p><h1 id="type-alias-messagelistener-t" tabindex="-1">Type Alias: MessageListener&lt;T&gt; <a class="header-anchor" href="#type-alias-messagelistener-t" aria-label="Permalink to &quot;Type Alias: MessageListener\\&lt;T\\&gt;&quot;">​</a></h1><blockquote><p><strong>MessageListener</strong>&lt;<code>T</code>&gt; = (<code>message</code>, <code>consumer</code>) =&gt; <code>unknown</code></p></blockquote><p>Called for each message. If the listener returns a promise, the next message waits until the promise has settled, unless <code>message<wbr>Listener<wbr>Concurrency</code> allows several messages at a time. <code>consumer.run</code> is an alternative that also acknowledges the messages.</p><p>Call <code>consumer.acknowledge</code> or <code>consumer.<wbr>negative<wbr>Acknowledge</code> in the listener. If the listener throws or rejects, the client logs the error and continues with the next message. The failed message is redelivered as after a negative acknowledgement, or after <code>ackTimeoutMs</code> if that is shorter.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code> = <code>Uint8Array</code></p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="message" tabindex="-1">message <a class="header-anchor" href="#message" aria-label="Permalink to &quot;message&quot;">​</a></h3><p><a href="./../interfaces/Message"><code>Message</code></a>&lt;<code>T</code>&gt;</p><h3 id="consumer" tabindex="-1">consumer <a class="header-anchor" href="#consumer" aria-label="Permalink to &quot;consumer&quot;">​</a></h3><p><a href="./../interfaces/Consumer"><code>Consumer</code></a>&lt;<code>T</code>&gt;</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>unknown</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/MessageListener.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MessageListener = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MessageListener as default
};
