import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SeedTenant","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/SeedTenant.md","filePath":"reference/api/@pulsewire/server/interfaces/SeedTenant.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/SeedTenant.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SeedTenant</p><h1 id="interface-seedtenant" tabindex="-1">Interface: SeedTenant <a class="header-anchor" href="#interface-seedtenant" aria-label="Permalink to &quot;Interface: SeedTenant&quot;">​</a></h1><p>Creates a tenant, unless it exists.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="adminroles" tabindex="-1">adminRoles? <a class="header-anchor" href="#adminroles" aria-label="Permalink to &quot;adminRoles?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>adminRoles?</strong>: readonly <code>string</code>[]</p></blockquote><p>The roles that can administer the tenant. Default: none.</p><hr><h3 id="tenant" tabindex="-1">tenant <a class="header-anchor" href="#tenant" aria-label="Permalink to &quot;tenant&quot;">​</a></h3><blockquote><p><strong>tenant</strong>: <code>string</code></p></blockquote><p>The name of the tenant.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/SeedTenant.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeedTenant = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeedTenant as default
};
