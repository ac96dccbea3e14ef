import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: Behaviour","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/type-aliases/Behaviour.md","filePath":"reference/api/@pulsewire/server/testing/type-aliases/Behaviour.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/type-aliases/Behaviour.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / Behaviour</p><h1 id="type-alias-behaviour" tabindex="-1">Type Alias: Behaviour <a class="header-anchor" href="#type-alias-behaviour" aria-label="Permalink to &quot;Type Alias: Behaviour&quot;">​</a></h1><blockquote><p><strong>Behaviour</strong> = <code>&quot;lost-acknowledgement&quot;</code> | <code>&quot;lost-receipt&quot;</code> | <code>&quot;slow-delivery&quot;</code> | <code>&quot;takeover&quot;</code> | <code>&quot;reconnection&quot;</code> | <code>&quot;slow-send&quot;</code> | <code>&quot;slow-receipt&quot;</code> | <code>&quot;batch-split&quot;</code> | <code>&quot;topic-move&quot;</code> | <code>&quot;timeout&quot;</code> | <code>&quot;abort&quot;</code> | <code>&quot;crash&quot;</code> | <code>&quot;failed-call&quot;</code></p></blockquote><p>Something that Pulsar, its clients or a machine can do to an application. <code>explore</code> tries all but the last four by default.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/type-aliases/Behaviour.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Behaviour = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Behaviour as default
};
