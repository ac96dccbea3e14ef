import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TenantInfo","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/TenantInfo.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/TenantInfo.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/TenantInfo.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / TenantInfo</p><h1 id="interface-tenantinfo" tabindex="-1">Interface: TenantInfo <a class="header-anchor" href="#interface-tenantinfo" aria-label="Permalink to &quot;Interface: TenantInfo&quot;">​</a></h1><p>The settings of a tenant.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="adminroles" tabindex="-1">adminRoles <a class="header-anchor" href="#adminroles" aria-label="Permalink to &quot;adminRoles&quot;">​</a></h3><blockquote><p><strong>adminRoles</strong>: readonly <code>string</code>[]</p></blockquote><p>The roles that can administer the tenant.</p><hr><h3 id="allowedclusters" tabindex="-1">allowedClusters <a class="header-anchor" href="#allowedclusters" aria-label="Permalink to &quot;allowedClusters&quot;">​</a></h3><blockquote><p><strong>allowedClusters</strong>: readonly <code>string</code>[]</p></blockquote><p>The clusters that the tenant can use.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/TenantInfo.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TenantInfo = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TenantInfo as default
};
