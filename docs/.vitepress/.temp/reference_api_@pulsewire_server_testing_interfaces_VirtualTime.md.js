import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: VirtualTime","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/VirtualTime.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/VirtualTime.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/VirtualTime.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / VirtualTime</p><h1 id="interface-virtualtime" tabindex="-1">Interface: VirtualTime <a class="header-anchor" href="#interface-virtualtime" aria-label="Permalink to &quot;Interface: VirtualTime&quot;">​</a></h1><p>The time of a test cluster.</p><h2 id="methods" tabindex="-1">Methods <a class="header-anchor" href="#methods" aria-label="Permalink to &quot;Methods&quot;">​</a></h2><h3 id="advance" tabindex="-1">advance() <a class="header-anchor" href="#advance" aria-label="Permalink to &quot;advance()&quot;">​</a></h3><blockquote><p><strong>advance</strong>(<code>ms</code>): <code>Promise</code>&lt;<code>void</code>&gt;</p></blockquote><p>Waits until the cluster and its clients are still, as <code>settle</code> does, and then moves time ahead by <code>ms</code>. Resolves when all timers that became due have expired and the cluster has reacted. Rejects with a <code>TypeError</code> unless the cluster was started with <code>clock: &quot;virtual&quot;</code>.</p><h4 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h4><h5 id="ms" tabindex="-1">ms <a class="header-anchor" href="#ms" aria-label="Permalink to &quot;ms&quot;">​</a></h5><p><code>number</code></p><h4 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>Promise</code>&lt;<code>void</code>&gt;</p><hr><h3 id="now" tabindex="-1">now() <a class="header-anchor" href="#now" aria-label="Permalink to &quot;now()&quot;">​</a></h3><blockquote><p><strong>now</strong>(): <code>number</code></p></blockquote><p>Returns the current time in ms since 1970.</p><h4 id="returns-1" tabindex="-1">Returns <a class="header-anchor" href="#returns-1" aria-label="Permalink to &quot;Returns&quot;">​</a></h4><p><code>number</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/VirtualTime.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const VirtualTime = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  VirtualTime as default
};
