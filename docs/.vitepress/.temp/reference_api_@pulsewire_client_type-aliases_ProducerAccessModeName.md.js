import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ProducerAccessModeName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ProducerAccessModeName.md","filePath":"reference/api/@pulsewire/client/type-aliases/ProducerAccessModeName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ProducerAccessModeName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ProducerAccessModeName</p><h1 id="type-alias-produceraccessmodename" tabindex="-1">Type Alias: ProducerAccessModeName <a class="header-anchor" href="#type-alias-produceraccessmodename" aria-label="Permalink to &quot;Type Alias: ProducerAccessModeName&quot;">​</a></h1><blockquote><p><strong>ProducerAccessModeName</strong> = <code>&quot;Shared&quot;</code> | <code>&quot;Exclusive&quot;</code> | <code>&quot;WaitForExclusive&quot;</code> | <code>&quot;Exclusive<wbr>With<wbr>Fencing&quot;</code></p></blockquote><p>How producers share a topic.</p><ul><li><code>Shared</code>: several producers can send at the same time.</li><li><code>Exclusive</code>: only one producer can send. Others are rejected with code <code>ProducerFenced</code>, or with <code>ProducerBusy</code> if they are shared.</li><li><code>WaitForExclusive</code>: waits until no other producer is connected.</li><li><code>ExclusiveWithFencing</code>: disconnects all other producers.</li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ProducerAccessModeName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ProducerAccessModeName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ProducerAccessModeName as default
};
