import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: FailureDecision","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/FailureDecision.md","filePath":"reference/api/@pulsewire/client/type-aliases/FailureDecision.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/FailureDecision.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / FailureDecision</p><h1 id="type-alias-failuredecision" tabindex="-1">Type Alias: FailureDecision <a class="header-anchor" href="#type-alias-failuredecision" aria-label="Permalink to &quot;Type Alias: FailureDecision&quot;">​</a></h1><blockquote><p><strong>FailureDecision</strong> = <a href="./FailureAction"><code>FailureAction</code></a> | { <code>reconsumeLater</code>: <a href="./../interfaces/ReconsumeOptions"><code>ReconsumeOptions</code></a>; } | <code>undefined</code></p></blockquote><p>A failure action, or the options of <code>reconsumeLater</code>. <code>undefined</code> selects the default action.</p><h2 id="union-members" tabindex="-1">Union Members <a class="header-anchor" href="#union-members" aria-label="Permalink to &quot;Union Members&quot;">​</a></h2><p><a href="./FailureAction"><code>FailureAction</code></a></p><hr><h3 id="type-literal" tabindex="-1">Type Literal <a class="header-anchor" href="#type-literal" aria-label="Permalink to &quot;Type Literal&quot;">​</a></h3><p>{ <code>reconsumeLater</code>: <a href="./../interfaces/ReconsumeOptions"><code>ReconsumeOptions</code></a>; }</p><h4 id="reconsumelater" tabindex="-1">reconsumeLater <a class="header-anchor" href="#reconsumelater" aria-label="Permalink to &quot;reconsumeLater&quot;">​</a></h4><blockquote><p><code>readonly</code> <strong>reconsumeLater</strong>: <a href="./../interfaces/ReconsumeOptions"><code>ReconsumeOptions</code></a></p></blockquote><p>Stores the message in the retry topic, with these options.</p><hr><p><code>undefined</code></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/FailureDecision.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const FailureDecision = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  FailureDecision as default
};
