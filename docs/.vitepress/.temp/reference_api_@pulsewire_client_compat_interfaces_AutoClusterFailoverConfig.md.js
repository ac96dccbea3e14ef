import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: AutoClusterFailoverConfig","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/AutoClusterFailoverConfig.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/AutoClusterFailoverConfig.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/AutoClusterFailoverConfig.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / AutoClusterFailoverConfig</p><h1 id="interface-autoclusterfailoverconfig" tabindex="-1">Interface: AutoClusterFailoverConfig <a class="header-anchor" href="#interface-autoclusterfailoverconfig" aria-label="Permalink to &quot;Interface: AutoClusterFailoverConfig&quot;">​</a></h1><p>Connects to a primary cluster, and uses a secondary one while the primary is unreachable.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="checkintervalms" tabindex="-1">checkIntervalMs? <a class="header-anchor" href="#checkintervalms" aria-label="Permalink to &quot;checkIntervalMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>checkIntervalMs?</strong>: <code>number</code></p></blockquote><p>Interval between checks, in ms. Default 30,000.</p><hr><h3 id="failoverthreshold" tabindex="-1">failoverThreshold? <a class="header-anchor" href="#failoverthreshold" aria-label="Permalink to &quot;failoverThreshold?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>failoverThreshold?</strong>: <code>number</code></p></blockquote><p>Number of failed checks before the client switches. Default 1.</p><hr><h3 id="primary" tabindex="-1">primary <a class="header-anchor" href="#primary" aria-label="Permalink to &quot;primary&quot;">​</a></h3><blockquote><p><strong>primary</strong>: <a href="./../type-aliases/ServiceInfo"><code>ServiceInfo</code></a></p></blockquote><p>The preferred cluster.</p><hr><h3 id="secondary" tabindex="-1">secondary <a class="header-anchor" href="#secondary" aria-label="Permalink to &quot;secondary&quot;">​</a></h3><blockquote><p><strong>secondary</strong>: <a href="./../type-aliases/ServiceInfo"><code>ServiceInfo</code></a>[]</p></blockquote><p>The other clusters, in order of preference. The client uses the first reachable one.</p><hr><h3 id="switchbackthreshold" tabindex="-1">switchBackThreshold? <a class="header-anchor" href="#switchbackthreshold" aria-label="Permalink to &quot;switchBackThreshold?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>switchBackThreshold?</strong>: <code>number</code></p></blockquote><p>Number of successful checks of the primary before the client switches back. Default 1.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/AutoClusterFailoverConfig.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AutoClusterFailoverConfig = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AutoClusterFailoverConfig as default
};
