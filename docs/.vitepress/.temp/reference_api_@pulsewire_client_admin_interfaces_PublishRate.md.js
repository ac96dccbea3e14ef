import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: PublishRate","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/PublishRate.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/PublishRate.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/PublishRate.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / PublishRate</p><h1 id="interface-publishrate" tabindex="-1">Interface: PublishRate <a class="header-anchor" href="#interface-publishrate" aria-label="Permalink to &quot;Interface: PublishRate&quot;">​</a></h1><p>Limits the rate at which producers send. -1 means no limit.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="publishthrottlingrateinbyte" tabindex="-1">publishThrottlingRateInByte <a class="header-anchor" href="#publishthrottlingrateinbyte" aria-label="Permalink to &quot;publishThrottlingRateInByte&quot;">​</a></h3><blockquote><p><strong>publishThrottlingRateInByte</strong>: <code>number</code></p></blockquote><p>Maximum number of bytes per second.</p><hr><h3 id="publishthrottlingrateinmsg" tabindex="-1">publishThrottlingRateInMsg <a class="header-anchor" href="#publishthrottlingrateinmsg" aria-label="Permalink to &quot;publishThrottlingRateInMsg&quot;">​</a></h3><blockquote><p><strong>publishThrottlingRateInMsg</strong>: <code>number</code></p></blockquote><p>Maximum number of messages per second.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/PublishRate.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PublishRate = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PublishRate as default
};
