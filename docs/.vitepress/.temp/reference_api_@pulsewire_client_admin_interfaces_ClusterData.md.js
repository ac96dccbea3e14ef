import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ClusterData","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/ClusterData.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/ClusterData.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/ClusterData.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / ClusterData</p><h1 id="interface-clusterdata" tabindex="-1">Interface: ClusterData <a class="header-anchor" href="#interface-clusterdata" aria-label="Permalink to &quot;Interface: ClusterData&quot;">​</a></h1><p>The addresses of a cluster, for geo-replication.</p><h2 id="indexable" tabindex="-1">Indexable <a class="header-anchor" href="#indexable" aria-label="Permalink to &quot;Indexable&quot;">​</a></h2><blockquote><p>[<code>field</code>: <code>string</code>]: <code>unknown</code></p></blockquote><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="brokerserviceurl" tabindex="-1">brokerServiceUrl? <a class="header-anchor" href="#brokerserviceurl" aria-label="Permalink to &quot;brokerServiceUrl?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>brokerServiceUrl?</strong>: <code>string</code></p></blockquote><p>The <code>pulsar://</code> URL.</p><hr><h3 id="brokerserviceurltls" tabindex="-1">brokerServiceUrlTls? <a class="header-anchor" href="#brokerserviceurltls" aria-label="Permalink to &quot;brokerServiceUrlTls?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>brokerServiceUrlTls?</strong>: <code>string</code></p></blockquote><p>The <code>pulsar+ssl://</code> URL.</p><hr><h3 id="serviceurl" tabindex="-1">serviceUrl? <a class="header-anchor" href="#serviceurl" aria-label="Permalink to &quot;serviceUrl?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>serviceUrl?</strong>: <code>string</code></p></blockquote><p>The <code>http://</code> URL of the web service.</p><hr><h3 id="serviceurltls" tabindex="-1">serviceUrlTls? <a class="header-anchor" href="#serviceurltls" aria-label="Permalink to &quot;serviceUrlTls?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>serviceUrlTls?</strong>: <code>string</code></p></blockquote><p>The <code>https://</code> URL of the web service.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/ClusterData.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ClusterData = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ClusterData as default
};
