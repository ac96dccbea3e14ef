import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: MessagesOptions<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/MessagesOptions.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/MessagesOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/MessagesOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / MessagesOptions</p><h1 id="interface-messagesoptions-t" tabindex="-1">Interface: MessagesOptions&lt;T&gt; <a class="header-anchor" href="#interface-messagesoptions-t" aria-label="Permalink to &quot;Interface: MessagesOptions\\&lt;T\\&gt;&quot;">​</a></h1><p>Options of <code>t.messages</code>.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code> = <code>Uint8Array</code></p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="filter" tabindex="-1">filter? <a class="header-anchor" href="#filter" aria-label="Permalink to &quot;filter?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>filter?</strong>: (<code>message</code>) =&gt; <code>boolean</code></p></blockquote><p>Returns only the messages for which this function returns true. Default: all messages.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="message" tabindex="-1">message <a class="header-anchor" href="#message" aria-label="Permalink to &quot;message&quot;">​</a></h5><p><a href="./TopicMessage"><code>TopicMessage</code></a>&lt;<code>T</code>&gt;</p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>boolean</code></p><hr><h3 id="limit" tabindex="-1">limit? <a class="header-anchor" href="#limit" aria-label="Permalink to &quot;limit?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>limit?</strong>: <code>number</code></p></blockquote><p>Returns at most this many messages, starting with the oldest. Default: no limit.</p><hr><h3 id="schema" tabindex="-1">schema? <a class="header-anchor" href="#schema" aria-label="Permalink to &quot;schema?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>schema?</strong>: <a href="./../../../client/interfaces/Schema"><code>Schema</code></a>&lt;<code>never</code>, <code>T</code>&gt;</p></blockquote><p>Decodes <code>value</code>. Default: <code>value</code> is the payload.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/MessagesOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MessagesOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MessagesOptions as default
};
