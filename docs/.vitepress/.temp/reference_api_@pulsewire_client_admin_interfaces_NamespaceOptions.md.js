import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: NamespaceOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/NamespaceOptions.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/NamespaceOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/NamespaceOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / NamespaceOptions</p><h1 id="interface-namespaceoptions" tabindex="-1">Interface: NamespaceOptions <a class="header-anchor" href="#interface-namespaceoptions" aria-label="Permalink to &quot;Interface: NamespaceOptions&quot;">​</a></h1><p>Options of <code>namespaces.create</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="numbundles" tabindex="-1">numBundles? <a class="header-anchor" href="#numbundles" aria-label="Permalink to &quot;numBundles?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>numBundles?</strong>: <code>number</code></p></blockquote><p>Initial number of bundles. Default: the cluster&#39;s setting.</p><hr><h3 id="replicationclusters" tabindex="-1">replicationClusters? <a class="header-anchor" href="#replicationclusters" aria-label="Permalink to &quot;replicationClusters?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>replicationClusters?</strong>: readonly <code>string</code>[]</p></blockquote><p>The clusters that messages are replicated to. Default: the tenant&#39;s clusters.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/NamespaceOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const NamespaceOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  NamespaceOptions as default
};
