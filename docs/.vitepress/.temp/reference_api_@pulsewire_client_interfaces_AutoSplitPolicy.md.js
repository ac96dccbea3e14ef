import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: AutoSplitPolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/AutoSplitPolicy.md","filePath":"reference/api/@pulsewire/client/interfaces/AutoSplitPolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/AutoSplitPolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / AutoSplitPolicy</p><h1 id="interface-autosplitpolicy" tabindex="-1">Interface: AutoSplitPolicy <a class="header-anchor" href="#interface-autosplitpolicy" aria-label="Permalink to &quot;Interface: AutoSplitPolicy&quot;">​</a></h1><p>Splits the key hashes evenly among the consumers. The broker repeats this whenever a consumer connects or disconnects.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><code>OutOfOrderDelivery</code></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="allowoutoforderdelivery" tabindex="-1">allowOutOfOrderDelivery? <a class="header-anchor" href="#allowoutoforderdelivery" aria-label="Permalink to &quot;allowOutOfOrderDelivery?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>allowOutOfOrderDelivery?</strong>: <code>boolean</code></p></blockquote><p>Allows the broker to deliver messages of a key out of order when consumers connect or disconnect, instead of waiting for acknowledgements. Default false.</p><h4 id="inherited-from" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><code>Out<wbr>Of<wbr>Order<wbr>Delivery.<wbr>allow<wbr>Out<wbr>Of<wbr>Order<wbr>Delivery</code></p><hr><h3 id="mode" tabindex="-1">mode <a class="header-anchor" href="#mode" aria-label="Permalink to &quot;mode&quot;">​</a></h3><blockquote><p><strong>mode</strong>: <code>&quot;AutoSplit&quot;</code></p></blockquote><p>The kind of the policy.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/AutoSplitPolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AutoSplitPolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AutoSplitPolicy as default
};
