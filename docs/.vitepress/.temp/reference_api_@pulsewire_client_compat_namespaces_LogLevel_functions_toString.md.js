import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: toString()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/namespaces/LogLevel/functions/toString.md","filePath":"reference/api/@pulsewire/client/compat/namespaces/LogLevel/functions/toString.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/namespaces/LogLevel/functions/toString.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../../../">Pulsewire</a> / <a href="./../../../">@pulsewire/client/compat</a> / <a href="./../">LogLevel</a> / toString</p><h1 id="function-tostring" tabindex="-1">Function: toString() <a class="header-anchor" href="#function-tostring" aria-label="Permalink to &quot;Function: toString()&quot;">​</a></h1><blockquote><p><strong>toString</strong>(<code>level?</code>): <code>string</code></p></blockquote><p>Returns the name of a level.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="level" tabindex="-1">level? <a class="header-anchor" href="#level" aria-label="Permalink to &quot;level?&quot;">​</a></h3><p><code>number</code></p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>string</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/namespaces/LogLevel/functions/toString.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const toString = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  toString as default
};
