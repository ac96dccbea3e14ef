import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: BacklogQuota","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/BacklogQuota.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/BacklogQuota.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/BacklogQuota.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / BacklogQuota</p><h1 id="interface-backlogquota" tabindex="-1">Interface: BacklogQuota <a class="header-anchor" href="#interface-backlogquota" aria-label="Permalink to &quot;Interface: BacklogQuota&quot;">​</a></h1><p>Limits the unacknowledged messages of a topic.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="limitsize" tabindex="-1">limitSize <a class="header-anchor" href="#limitsize" aria-label="Permalink to &quot;limitSize&quot;">​</a></h3><blockquote><p><strong>limitSize</strong>: <code>number</code></p></blockquote><p>Maximum size in bytes. -1 means no limit.</p><hr><h3 id="limittime" tabindex="-1">limitTime <a class="header-anchor" href="#limittime" aria-label="Permalink to &quot;limitTime&quot;">​</a></h3><blockquote><p><strong>limitTime</strong>: <code>number</code></p></blockquote><p>Maximum age in seconds. -1 means no limit.</p><hr><h3 id="policy" tabindex="-1">policy <a class="header-anchor" href="#policy" aria-label="Permalink to &quot;policy&quot;">​</a></h3><blockquote><p><strong>policy</strong>: <code>&quot;producer_<wbr>request_<wbr>hold&quot;</code> | <code>&quot;producer_exception&quot;</code> | <code>&quot;consumer_<wbr>backlog_<wbr>eviction&quot;</code></p></blockquote><p>What happens beyond the limit: producers wait, producers are rejected, or the oldest messages are dropped.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/BacklogQuota.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const BacklogQuota = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  BacklogQuota as default
};
