import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: LongRunningStatus","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/LongRunningStatus.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/LongRunningStatus.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/LongRunningStatus.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / LongRunningStatus</p><h1 id="interface-longrunningstatus" tabindex="-1">Interface: LongRunningStatus <a class="header-anchor" href="#interface-longrunningstatus" aria-label="Permalink to &quot;Interface: LongRunningStatus&quot;">​</a></h1><p>The state of a compaction or an offload.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="lasterror" tabindex="-1">lastError <a class="header-anchor" href="#lasterror" aria-label="Permalink to &quot;lastError&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>lastError</strong>: <code>string</code></p></blockquote><p>The error, if the status is <code>ERROR</code>. Otherwise empty.</p><hr><h3 id="status" tabindex="-1">status <a class="header-anchor" href="#status" aria-label="Permalink to &quot;status&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>status</strong>: <code>&quot;ERROR&quot;</code> | <code>&quot;NOT_RUN&quot;</code> | <code>&quot;RUNNING&quot;</code> | <code>&quot;SUCCESS&quot;</code></p></blockquote><p>The status of the last run: not started, running, successful, or failed.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/LongRunningStatus.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const LongRunningStatus = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  LongRunningStatus as default
};
