import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: StickyPolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/StickyPolicy.md","filePath":"reference/api/@pulsewire/client/interfaces/StickyPolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/StickyPolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / StickyPolicy</p><h1 id="interface-stickypolicy" tabindex="-1">Interface: StickyPolicy <a class="header-anchor" href="#interface-stickypolicy" aria-label="Permalink to &quot;Interface: StickyPolicy&quot;">​</a></h1><p>Assigns fixed ranges of key hashes to this consumer.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><code>OutOfOrderDelivery</code></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="allowoutoforderdelivery" tabindex="-1">allowOutOfOrderDelivery? <a class="header-anchor" href="#allowoutoforderdelivery" aria-label="Permalink to &quot;allowOutOfOrderDelivery?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>allowOutOfOrderDelivery?</strong>: <code>boolean</code></p></blockquote><p>Allows the broker to deliver messages of a key out of order when consumers connect or disconnect, instead of waiting for acknowledgements. Default false.</p><h4 id="inherited-from" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><code>Out<wbr>Of<wbr>Order<wbr>Delivery.<wbr>allow<wbr>Out<wbr>Of<wbr>Order<wbr>Delivery</code></p><hr><h3 id="mode" tabindex="-1">mode <a class="header-anchor" href="#mode" aria-label="Permalink to &quot;mode&quot;">​</a></h3><blockquote><p><strong>mode</strong>: <code>&quot;Sticky&quot;</code></p></blockquote><p>The kind of the policy.</p><hr><h3 id="ranges" tabindex="-1">ranges <a class="header-anchor" href="#ranges" aria-label="Permalink to &quot;ranges&quot;">​</a></h3><blockquote><p><strong>ranges</strong>: readonly (readonly [<code>number</code>, <code>number</code>])[]</p></blockquote><p>The ranges of key hashes for this consumer, including both ends. The ranges of different consumers must not overlap.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/StickyPolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const StickyPolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  StickyPolicy as default
};
