import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TestHooks","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/TestHooks.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/TestHooks.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/TestHooks.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / TestHooks</p><h1 id="interface-testhooks" tabindex="-1">Interface: TestHooks <a class="header-anchor" href="#interface-testhooks" aria-label="Permalink to &quot;Interface: TestHooks&quot;">​</a></h1><p>The hooks of a test framework: either <code>before</code> and <code>after</code>, or <code>beforeAll</code> and <code>afterAll</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="after" tabindex="-1">after? <a class="header-anchor" href="#after" aria-label="Permalink to &quot;after?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>after?</strong>: <code>Hook</code></p></blockquote><p><code>after</code> of <code>node:test</code>.</p><hr><h3 id="afterall" tabindex="-1">afterAll? <a class="header-anchor" href="#afterall" aria-label="Permalink to &quot;afterAll?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>afterAll?</strong>: <code>Hook</code></p></blockquote><p><code>afterAll</code> of jest or vitest.</p><hr><h3 id="before" tabindex="-1">before? <a class="header-anchor" href="#before" aria-label="Permalink to &quot;before?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>before?</strong>: <code>Hook</code></p></blockquote><p><code>before</code> of <code>node:test</code>.</p><hr><h3 id="beforeall" tabindex="-1">beforeAll? <a class="header-anchor" href="#beforeall" aria-label="Permalink to &quot;beforeAll?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>beforeAll?</strong>: <code>Hook</code></p></blockquote><p><code>beforeAll</code> of jest or vitest.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/TestHooks.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TestHooks = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TestHooks as default
};
