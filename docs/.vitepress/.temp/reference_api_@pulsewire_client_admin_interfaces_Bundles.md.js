import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Bundles","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/Bundles.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/Bundles.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/Bundles.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / Bundles</p><h1 id="interface-bundles" tabindex="-1">Interface: Bundles <a class="header-anchor" href="#interface-bundles" aria-label="Permalink to &quot;Interface: Bundles&quot;">​</a></h1><p>The bundles of a namespace. Each bundle is a range of topic hashes that one broker serves.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="boundaries" tabindex="-1">boundaries <a class="header-anchor" href="#boundaries" aria-label="Permalink to &quot;boundaries&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>boundaries</strong>: readonly <code>string</code>[]</p></blockquote><p>The boundaries between bundles, as hexadecimal hashes.</p><hr><h3 id="numbundles" tabindex="-1">numBundles <a class="header-anchor" href="#numbundles" aria-label="Permalink to &quot;numBundles&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>numBundles</strong>: <code>number</code></p></blockquote><p>The number of bundles.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/Bundles.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Bundles = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Bundles as default
};
