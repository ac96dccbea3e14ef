import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: UnstartedBookie","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/UnstartedBookie.md","filePath":"reference/api/@pulsewire/server/interfaces/UnstartedBookie.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/UnstartedBookie.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / UnstartedBookie</p><h1 id="interface-unstartedbookie" tabindex="-1">Interface: UnstartedBookie <a class="header-anchor" href="#interface-unstartedbookie" aria-label="Permalink to &quot;Interface: UnstartedBookie&quot;">​</a></h1><p>A bookie that could not be started, because the files in its folder cannot be read.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><a href="./BookieInfo"><code>BookieInfo</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="error" tabindex="-1">error <a class="header-anchor" href="#error" aria-label="Permalink to &quot;error&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>error</strong>: <a href="./../classes/StorageError"><code>StorageError</code></a></p></blockquote><p>The reason the bookie could not be started.</p><hr><h3 id="id" tabindex="-1">id <a class="header-anchor" href="#id" aria-label="Permalink to &quot;id&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>id</strong>: <code>string</code></p></blockquote><p><code>host:port</code>, which identifies the bookie in the admin REST API, in metrics and in <code>cluster.faults</code>.</p><h4 id="inherited-from" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./BookieInfo"><code>BookieInfo</code></a>.<a href="./BookieInfo#id"><code>id</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/UnstartedBookie.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const UnstartedBookie = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  UnstartedBookie as default
};
