import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: TestClientOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/testing/type-aliases/TestClientOptions.md","filePath":"reference/api/@pulsewire/server/testing/type-aliases/TestClientOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/testing/type-aliases/TestClientOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/testing</a> / TestClientOptions</p><h1 id="type-alias-testclientoptions" tabindex="-1">Type Alias: TestClientOptions <a class="header-anchor" href="#type-alias-testclientoptions" aria-label="Permalink to &quot;Type Alias: TestClientOptions&quot;">​</a></h1><blockquote><p><strong>TestClientOptions</strong> = <code>Required</code>&lt;<code>Pick</code>&lt;<a href="./../../../client/interfaces/PulsarClientOptions"><code>PulsarClientOptions</code></a>, <code>&quot;serviceUrl&quot;</code> | <code>&quot;runtime&quot;</code>&gt;&gt;</p></blockquote><p>The options that connect an application&#39;s own client to a test cluster and its clock.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/testing/type-aliases/TestClientOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TestClientOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TestClientOptions as default
};
