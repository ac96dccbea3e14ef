import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ConsumerKeyShareMode","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareMode.md","filePath":"reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareMode.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareMode.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / ConsumerKeyShareMode</p><h1 id="type-alias-consumerkeysharemode" tabindex="-1">Type Alias: ConsumerKeyShareMode <a class="header-anchor" href="#type-alias-consumerkeysharemode" aria-label="Permalink to &quot;Type Alias: ConsumerKeyShareMode&quot;">​</a></h1><blockquote><p><strong>ConsumerKeyShareMode</strong> = <code>&quot;AutoSplit&quot;</code> | <code>&quot;Sticky&quot;</code></p></blockquote><p>How key hashes are assigned to consumers.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/type-aliases/ConsumerKeyShareMode.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ConsumerKeyShareMode = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ConsumerKeyShareMode as default
};
