import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: MessageHandler<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/MessageHandler.md","filePath":"reference/api/@pulsewire/client/type-aliases/MessageHandler.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/MessageHandler.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / MessageHandler</p><h1 id="type-alias-messagehandler-t" tabindex="-1">Type Alias: MessageHandler&lt;T&gt; <a class="header-anchor" href="#type-alias-messagehandler-t" aria-label="Permalink to &quot;Type Alias: MessageHandler\\&lt;T\\&gt;&quot;">​</a></h1><blockquote><p><strong>MessageHandler</strong>&lt;<code>T</code>&gt; = (<code>message</code>, <code>context</code>) =&gt; <code>unknown</code></p></blockquote><p>Processes one message for <code>consumer.run</code>. The message is acknowledged once the handler returns, its promise resolves, or its observable completes. In an array, each promise and observable has to. If one of them fails, <code>onError</code> decides what happens to the message.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code> = <code>Uint8Array</code></p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="message" tabindex="-1">message <a class="header-anchor" href="#message" aria-label="Permalink to &quot;message&quot;">​</a></h3><p><a href="./../interfaces/Message"><code>Message</code></a>&lt;<code>T</code>&gt;</p><h3 id="context" tabindex="-1">context <a class="header-anchor" href="#context" aria-label="Permalink to &quot;context&quot;">​</a></h3><p><a href="./../interfaces/HandlerContext"><code>HandlerContext</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>unknown</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/MessageHandler.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MessageHandler = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MessageHandler as default
};
