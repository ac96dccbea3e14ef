import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SeedOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/SeedOptions.md","filePath":"reference/api/@pulsewire/server/interfaces/SeedOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/SeedOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SeedOptions</p><h1 id="interface-seedoptions" tabindex="-1">Interface: SeedOptions <a class="header-anchor" href="#interface-seedoptions" aria-label="Permalink to &quot;Interface: SeedOptions&quot;">​</a></h1><p>Options of <code>cluster.seed</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="skipexisting" tabindex="-1">skipExisting? <a class="header-anchor" href="#skipexisting" aria-label="Permalink to &quot;skipExisting?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>skipExisting?</strong>: <code>boolean</code></p></blockquote><p>Skips existing topics, but completes those of an interrupted seed. If the seed fails, deletes the topics that it has created, so that a corrected seed fills them. Default false: adds subscriptions and messages to existing topics.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/SeedOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeedOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeedOptions as default
};
