import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: KeySharedPolicy","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/KeySharedPolicy.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/KeySharedPolicy.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/KeySharedPolicy.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / KeySharedPolicy</p><h1 id="interface-keysharedpolicy" tabindex="-1">Interface: KeySharedPolicy <a class="header-anchor" href="#interface-keysharedpolicy" aria-label="Permalink to &quot;Interface: KeySharedPolicy&quot;">​</a></h1><p>How a KeyShared subscription distributes keys to its consumers.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="allowoutoforderdelivery" tabindex="-1">allowOutOfOrderDelivery? <a class="header-anchor" href="#allowoutoforderdelivery" aria-label="Permalink to &quot;allowOutOfOrderDelivery?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>allowOutOfOrderDelivery?</strong>: <code>boolean</code></p></blockquote><p>Allows the broker to deliver messages of a key out of order when consumers connect or disconnect. Default false.</p><hr><h3 id="keysharemode" tabindex="-1">keyShareMode? <a class="header-anchor" href="#keysharemode" aria-label="Permalink to &quot;keyShareMode?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>keyShareMode?</strong>: <a href="./../type-aliases/ConsumerKeyShareMode"><code>ConsumerKeyShareMode</code></a></p></blockquote><p><code>AutoSplit</code> splits the hashes evenly among the consumers. <code>Sticky</code> assigns the hashes in <code>stickyRanges</code> to this consumer. Default <code>AutoSplit</code>.</p><hr><h3 id="stickyranges" tabindex="-1">stickyRanges? <a class="header-anchor" href="#stickyranges" aria-label="Permalink to &quot;stickyRanges?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>stickyRanges?</strong>: <a href="./../type-aliases/ConsumerKeyShareStickyRanges"><code>Consumer<wbr>Key<wbr>Share<wbr>Sticky<wbr>Ranges</code></a></p></blockquote><p>The ranges of key hashes for this consumer. Only with <code>Sticky</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/KeySharedPolicy.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const KeySharedPolicy = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  KeySharedPolicy as default
};
