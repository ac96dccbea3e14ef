import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: Work<Out>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/type-aliases/Work.md","filePath":"reference/api/@pulsewire/client/rxjs/type-aliases/Work.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/type-aliases/Work.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/rxjs</a> / Work</p><h1 id="type-alias-work-out" tabindex="-1">Type Alias: Work&lt;Out&gt; <a class="header-anchor" href="#type-alias-work-out" aria-label="Permalink to &quot;Type Alias: Work\\&lt;Out\\&gt;&quot;">​</a></h1><blockquote><p><strong>Work</strong>&lt;<code>Out</code>&gt; = <code>ObservableInput</code>&lt;<code>Out</code>&gt; | <code>undefined</code></p></blockquote><p>The result of a function that processes a message: a promise, an observable, or <code>undefined</code> if it has finished synchronously.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="out" tabindex="-1">Out <a class="header-anchor" href="#out" aria-label="Permalink to &quot;Out&quot;">​</a></h3><p><code>Out</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/type-aliases/Work.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Work = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Work as default
};
