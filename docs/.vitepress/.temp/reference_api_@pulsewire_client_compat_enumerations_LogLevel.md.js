import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Enumeration: LogLevel","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/enumerations/LogLevel.md","filePath":"reference/api/@pulsewire/client/compat/enumerations/LogLevel.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/enumerations/LogLevel.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / LogLevel</p><h1 id="enumeration-loglevel" tabindex="-1">Enumeration: LogLevel <a class="header-anchor" href="#enumeration-loglevel" aria-label="Permalink to &quot;Enumeration: LogLevel&quot;">​</a></h1><p>The levels of log messages.</p><h2 id="enumeration-members" tabindex="-1">Enumeration Members <a class="header-anchor" href="#enumeration-members" aria-label="Permalink to &quot;Enumeration Members&quot;">​</a></h2><h3 id="debug" tabindex="-1">DEBUG <a class="header-anchor" href="#debug" aria-label="Permalink to &quot;DEBUG&quot;">​</a></h3><blockquote><p><strong>DEBUG</strong>: <code>0</code></p></blockquote><p>Details of normal operation.</p><hr><h3 id="error" tabindex="-1">ERROR <a class="header-anchor" href="#error" aria-label="Permalink to &quot;ERROR&quot;">​</a></h3><blockquote><p><strong>ERROR</strong>: <code>3</code></p></blockquote><p>Problems that need attention.</p><hr><h3 id="info" tabindex="-1">INFO <a class="header-anchor" href="#info" aria-label="Permalink to &quot;INFO&quot;">​</a></h3><blockquote><p><strong>INFO</strong>: <code>1</code></p></blockquote><p>Expected events, such as reconnections.</p><hr><h3 id="warn" tabindex="-1">WARN <a class="header-anchor" href="#warn" aria-label="Permalink to &quot;WARN&quot;">​</a></h3><blockquote><p><strong>WARN</strong>: <code>2</code></p></blockquote><p>Problems that the client retries.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/enumerations/LogLevel.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const LogLevel = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  LogLevel as default
};
