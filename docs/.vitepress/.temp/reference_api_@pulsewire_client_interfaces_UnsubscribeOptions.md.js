import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: UnsubscribeOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/UnsubscribeOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/UnsubscribeOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/UnsubscribeOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / UnsubscribeOptions</p><h1 id="interface-unsubscribeoptions" tabindex="-1">Interface: UnsubscribeOptions <a class="header-anchor" href="#interface-unsubscribeoptions" aria-label="Permalink to &quot;Interface: UnsubscribeOptions&quot;">​</a></h1><p>Options of <code>consumer.unsubscribe</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="force" tabindex="-1">force? <a class="header-anchor" href="#force" aria-label="Permalink to &quot;force?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>force?</strong>: <code>boolean</code></p></blockquote><p>Deletes the subscription even if other consumers are connected. Default false.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/UnsubscribeOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const UnsubscribeOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  UnsubscribeOptions as default
};
