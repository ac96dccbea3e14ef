import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ReaderStart","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ReaderStart.md","filePath":"reference/api/@pulsewire/client/type-aliases/ReaderStart.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ReaderStart.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ReaderStart</p><h1 id="type-alias-readerstart" tabindex="-1">Type Alias: ReaderStart <a class="header-anchor" href="#type-alias-readerstart" aria-label="Permalink to &quot;Type Alias: ReaderStart&quot;">​</a></h1><blockquote><p><strong>ReaderStart</strong> = { <code>startMessageId</code>: <a href="./../classes/MessageId"><code>MessageId</code></a>; } | { <code>start<wbr>Message<wbr>From<wbr>Rollback<wbr>Duration<wbr>Ms</code>: <code>number</code>; }</p></blockquote><p>The start position of a reader: after a message, or at a time.</p><h2 id="union-members" tabindex="-1">Union Members <a class="header-anchor" href="#union-members" aria-label="Permalink to &quot;Union Members&quot;">​</a></h2><h3 id="type-literal" tabindex="-1">Type Literal <a class="header-anchor" href="#type-literal" aria-label="Permalink to &quot;Type Literal&quot;">​</a></h3><p>{ <code>startMessageId</code>: <a href="./../classes/MessageId"><code>MessageId</code></a>; }</p><h4 id="startmessageid" tabindex="-1">startMessageId <a class="header-anchor" href="#startmessageid" aria-label="Permalink to &quot;startMessageId&quot;">​</a></h4><blockquote><p><strong>startMessageId</strong>: <a href="./../classes/MessageId"><code>MessageId</code></a></p></blockquote><p>The message after which reading starts.</p><hr><h3 id="type-literal-1" tabindex="-1">Type Literal <a class="header-anchor" href="#type-literal-1" aria-label="Permalink to &quot;Type Literal&quot;">​</a></h3><p>{ <code>start<wbr>Message<wbr>From<wbr>Rollback<wbr>Duration<wbr>Ms</code>: <code>number</code>; }</p><h4 id="startmessagefromrollbackdurationms" tabindex="-1">startMessageFromRollbackDurationMs <a class="header-anchor" href="#startmessagefromrollbackdurationms" aria-label="Permalink to &quot;startMessageFromRollbackDurationMs&quot;">​</a></h4><blockquote><p><strong>startMessageFromRollbackDurationMs</strong>: <code>number</code></p></blockquote><p>Duration in ms before now. Reading starts with the first message published since then.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ReaderStart.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ReaderStart = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ReaderStart as default
};
