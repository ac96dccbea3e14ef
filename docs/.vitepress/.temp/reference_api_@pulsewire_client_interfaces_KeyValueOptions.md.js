import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: KeyValueOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/KeyValueOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/KeyValueOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/KeyValueOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / KeyValueOptions</p><h1 id="interface-keyvalueoptions" tabindex="-1">Interface: KeyValueOptions <a class="header-anchor" href="#interface-keyvalueoptions" aria-label="Permalink to &quot;Interface: KeyValueOptions&quot;">​</a></h1><p>Options of <code>keyValueSchema</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="encoding" tabindex="-1">encoding? <a class="header-anchor" href="#encoding" aria-label="Permalink to &quot;encoding?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>encoding?</strong>: <code>&quot;INLINE&quot;</code> | <code>&quot;SEPARATED&quot;</code></p></blockquote><p><code>INLINE</code> stores both parts in the payload. <code>SEPARATED</code> sends the key as the key of the message, which then determines its partition, compaction, and consumer on Key_Shared subscriptions. Default <code>INLINE</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/KeyValueOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const KeyValueOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  KeyValueOptions as default
};
