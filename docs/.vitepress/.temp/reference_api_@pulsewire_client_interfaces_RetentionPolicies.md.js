import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: RetentionPolicies","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/RetentionPolicies.md","filePath":"reference/api/@pulsewire/client/interfaces/RetentionPolicies.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/RetentionPolicies.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / RetentionPolicies</p><h1 id="interface-retentionpolicies" tabindex="-1">Interface: RetentionPolicies <a class="header-anchor" href="#interface-retentionpolicies" aria-label="Permalink to &quot;Interface: RetentionPolicies&quot;">​</a></h1><p>How long messages are kept after every subscription has acknowledged them. -1 means no limit.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="retentionsizeinmb" tabindex="-1">retentionSizeInMB <a class="header-anchor" href="#retentionsizeinmb" aria-label="Permalink to &quot;retentionSizeInMB&quot;">​</a></h3><blockquote><p><strong>retentionSizeInMB</strong>: <code>number</code></p></blockquote><p>Size in MB of acknowledged messages to keep.</p><hr><h3 id="retentiontimeinminutes" tabindex="-1">retentionTimeInMinutes <a class="header-anchor" href="#retentiontimeinminutes" aria-label="Permalink to &quot;retentionTimeInMinutes&quot;">​</a></h3><blockquote><p><strong>retentionTimeInMinutes</strong>: <code>number</code></p></blockquote><p>Time in minutes to keep acknowledged messages.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/RetentionPolicies.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const RetentionPolicies = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  RetentionPolicies as default
};
