import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: MessageRouter","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/MessageRouter.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/MessageRouter.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/MessageRouter.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / MessageRouter</p><h1 id="type-alias-messagerouter" tabindex="-1">Type Alias: MessageRouter <a class="header-anchor" href="#type-alias-messagerouter" aria-label="Permalink to &quot;Type Alias: MessageRouter&quot;">​</a></h1><blockquote><p><strong>MessageRouter</strong> = (<code>message</code>, <code>topicMetadata</code>) =&gt; <code>number</code></p></blockquote><p>Returns the partition of a message.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="message" tabindex="-1">message <a class="header-anchor" href="#message" aria-label="Permalink to &quot;message&quot;">​</a></h3><p><a href="./../classes/Message"><code>Message</code></a></p><h3 id="topicmetadata" tabindex="-1">topicMetadata <a class="header-anchor" href="#topicmetadata" aria-label="Permalink to &quot;topicMetadata&quot;">​</a></h3><p><a href="./../interfaces/TopicMetadata"><code>TopicMetadata</code></a></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>number</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/MessageRouter.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MessageRouter = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MessageRouter as default
};
