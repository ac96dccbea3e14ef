import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Class: ExploreError","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/classes/ExploreError.md","filePath":"reference/api/@pulsewire/server/testing/classes/ExploreError.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/classes/ExploreError.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / ExploreError</p><h1 id="class-exploreerror" tabindex="-1">Class: ExploreError <a class="header-anchor" href="#class-exploreerror" aria-label="Permalink to &quot;Class: ExploreError&quot;">​</a></h1><p>Rejects <code>explore</code> if a run has failed, or if the search proves nothing. <code>cause</code> is the test&#39;s own error.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><code>Error</code></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="behaviours" tabindex="-1">behaviours <a class="header-anchor" href="#behaviours" aria-label="Permalink to &quot;behaviours&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>behaviours</strong>: readonly <a href="./../type-aliases/Behaviour"><code>Behaviour</code></a>[]</p></blockquote><p>The behaviour of each event.</p><hr><h3 id="events" tabindex="-1">events <a class="header-anchor" href="#events" aria-label="Permalink to &quot;events&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>events</strong>: readonly <code>string</code>[]</p></blockquote><p>What has happened in the failed run, one sentence or two for each event. Empty if it failed undisturbed.</p><hr><h3 id="name" tabindex="-1">name <a class="header-anchor" href="#name" aria-label="Permalink to &quot;name&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>name</strong>: <code>&quot;ExploreError&quot;</code> = <code>&quot;ExploreError&quot;</code></p></blockquote><p>Always <code>ExploreError</code>.</p><h4 id="overrides" tabindex="-1">Overrides <a class="header-anchor" href="#overrides" aria-label="Permalink to &quot;Overrides&quot;">​</a></h4><p><code>Error.name</code></p><hr><h3 id="replay" tabindex="-1">replay <a class="header-anchor" href="#replay" aria-label="Permalink to &quot;replay&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>replay</strong>: <code>string</code> | <code>undefined</code></p></blockquote><p>The value for the option <code>replay</code>. Undefined if the test failed undisturbed, or in no run.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/classes/ExploreError.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ExploreError = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ExploreError as default
};
