import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ScalableTopicStats","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/ScalableTopicStats.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/ScalableTopicStats.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/ScalableTopicStats.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / ScalableTopicStats</p><h1 id="interface-scalabletopicstats" tabindex="-1">Interface: ScalableTopicStats <a class="header-anchor" href="#interface-scalabletopicstats" aria-label="Permalink to &quot;Interface: ScalableTopicStats&quot;">​</a></h1><p>The statistics of a scalable topic: the sums of its segments.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="backlogsize" tabindex="-1">backlogSize <a class="header-anchor" href="#backlogsize" aria-label="Permalink to &quot;backlogSize&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>backlogSize</strong>: <code>number</code></p></blockquote><p>Bytes that are not acknowledged.</p><hr><h3 id="msgratein" tabindex="-1">msgRateIn <a class="header-anchor" href="#msgratein" aria-label="Permalink to &quot;msgRateIn&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>msgRateIn</strong>: <code>number</code></p></blockquote><p>Published messages per second.</p><hr><h3 id="msgrateout" tabindex="-1">msgRateOut <a class="header-anchor" href="#msgrateout" aria-label="Permalink to &quot;msgRateOut&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>msgRateOut</strong>: <code>number</code></p></blockquote><p>Delivered messages per second.</p><hr><h3 id="storagesize" tabindex="-1">storageSize <a class="header-anchor" href="#storagesize" aria-label="Permalink to &quot;storageSize&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>storageSize</strong>: <code>number</code></p></blockquote><p>Stored bytes.</p><hr><h3 id="subscriptions" tabindex="-1">subscriptions <a class="header-anchor" href="#subscriptions" aria-label="Permalink to &quot;subscriptions&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>subscriptions</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>Pick</code>&lt;<a href="./SubscriptionStats"><code>SubscriptionStats</code></a>, <code>&quot;msgBacklog&quot;</code> | <code>&quot;unackedMessages&quot;</code>&gt;&gt;&gt;</p></blockquote><p>The subscriptions by their names.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/ScalableTopicStats.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ScalableTopicStats = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ScalableTopicStats as default
};
