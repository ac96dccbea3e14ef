import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: LogHandler","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/LogHandler.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/LogHandler.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/LogHandler.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / LogHandler</p><h1 id="type-alias-loghandler" tabindex="-1">Type Alias: LogHandler <a class="header-anchor" href="#type-alias-loghandler" aria-label="Permalink to &quot;Type Alias: LogHandler&quot;">​</a></h1><blockquote><p><strong>LogHandler</strong> = (<code>level</code>, <code>file</code>, <code>line</code>, <code>message</code>) =&gt; <code>void</code></p></blockquote><p>Receives log messages. <code>file</code> is always <code>pulsewire</code>, and <code>line</code> is always 0.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="level" tabindex="-1">level <a class="header-anchor" href="#level" aria-label="Permalink to &quot;level&quot;">​</a></h3><p><a href="./../enumerations/LogLevel"><code>LogLevel</code></a></p><h3 id="file" tabindex="-1">file <a class="header-anchor" href="#file" aria-label="Permalink to &quot;file&quot;">​</a></h3><p><code>string</code></p><h3 id="line" tabindex="-1">line <a class="header-anchor" href="#line" aria-label="Permalink to &quot;line&quot;">​</a></h3><p><code>number</code></p><h3 id="message" tabindex="-1">message <a class="header-anchor" href="#message" aria-label="Permalink to &quot;message&quot;">​</a></h3><p><code>string</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>void</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/LogHandler.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const LogHandler = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  LogHandler as default
};
