import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: RandomFaults","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/interfaces/RandomFaults.md","filePath":"reference/api/@pulsewire/server/testing/interfaces/RandomFaults.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/interfaces/RandomFaults.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / RandomFaults</p><h1 id="interface-randomfaults" tabindex="-1">Interface: RandomFaults <a class="header-anchor" href="#interface-randomfaults" aria-label="Permalink to &quot;Interface: RandomFaults&quot;">​</a></h1><p>Failures that happen at random. All values are 0 by default, so nothing is delayed, lost or broken.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="clock" tabindex="-1">clock? <a class="header-anchor" href="#clock" aria-label="Permalink to &quot;clock?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>clock?</strong>: <code>Partial</code>&lt;<code>ClockFaults</code>&gt;</p></blockquote><p>Errors of the nodes&#39; wall clocks.</p><hr><h3 id="disk" tabindex="-1">disk? <a class="header-anchor" href="#disk" aria-label="Permalink to &quot;disk?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>disk?</strong>: <code>Partial</code>&lt;<code>DiskFaults</code>&gt;</p></blockquote><p>Failures of disks.</p><hr><h3 id="messenger" tabindex="-1">messenger? <a class="header-anchor" href="#messenger" aria-label="Permalink to &quot;messenger?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>messenger?</strong>: <code>Partial</code>&lt;<code>MessengerFaults</code>&gt;</p></blockquote><p>Failures of messages between brokers and bookies.</p><hr><h3 id="network" tabindex="-1">network? <a class="header-anchor" href="#network" aria-label="Permalink to &quot;network?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>network?</strong>: <code>Partial</code>&lt;<code>NetworkFaults</code>&gt;</p></blockquote><p>Failures of connections between clients and brokers.</p><hr><h3 id="remote" tabindex="-1">remote? <a class="header-anchor" href="#remote" aria-label="Permalink to &quot;remote?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>remote?</strong>: <code>Partial</code>&lt;<code>RemoteFaults</code>&gt;</p></blockquote><p>Failures of requests to the metadata store.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/interfaces/RandomFaults.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const RandomFaults = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  RandomFaults as default
};
