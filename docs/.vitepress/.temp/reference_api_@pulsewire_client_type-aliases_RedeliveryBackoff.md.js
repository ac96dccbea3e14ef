import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: RedeliveryBackoff","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/RedeliveryBackoff.md","filePath":"reference/api/@pulsewire/client/type-aliases/RedeliveryBackoff.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/RedeliveryBackoff.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / RedeliveryBackoff</p><h1 id="type-alias-redeliverybackoff" tabindex="-1">Type Alias: RedeliveryBackoff <a class="header-anchor" href="#type-alias-redeliverybackoff" aria-label="Permalink to &quot;Type Alias: RedeliveryBackoff&quot;">​</a></h1><blockquote><p><strong>RedeliveryBackoff</strong> = (<code>redeliveryCount</code>) =&gt; <code>number</code></p></blockquote><p>Returns the delay in ms before a message is redelivered. <code>redeliveryCount</code> is the number of earlier redeliveries.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="redeliverycount" tabindex="-1">redeliveryCount <a class="header-anchor" href="#redeliverycount" aria-label="Permalink to &quot;redeliveryCount&quot;">​</a></h3><p><code>number</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>number</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/RedeliveryBackoff.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const RedeliveryBackoff = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  RedeliveryBackoff as default
};
