import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Launched<T>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/Launched.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/Launched.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/Launched.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / Launched</p><h1 id="interface-launched-t" tabindex="-1">Interface: Launched&lt;T&gt; <a class="header-anchor" href="#interface-launched-t" aria-label="Permalink to &quot;Interface: Launched\\&lt;T\\&gt;&quot;">​</a></h1><p>An application that <code>launch</code> has started.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code></p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="current" tabindex="-1">current <a class="header-anchor" href="#current" aria-label="Permalink to &quot;current&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>current</strong>: <code>T</code></p></blockquote><p>What the start of the current process has returned.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/Launched.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Launched = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Launched as default
};
