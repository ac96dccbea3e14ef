import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: DrainOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/DrainOptions.md","filePath":"reference/api/@pulsewire/client/interfaces/DrainOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/DrainOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / DrainOptions</p><h1 id="interface-drainoptions" tabindex="-1">Interface: DrainOptions <a class="header-anchor" href="#interface-drainoptions" aria-label="Permalink to &quot;Interface: DrainOptions&quot;">​</a></h1><p>The options of a <code>close</code> that drains. Its promise has a <code>CloseResult</code>.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><a href="./CloseOptions"><code>CloseOptions</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="drain" tabindex="-1">drain <a class="header-anchor" href="#drain" aria-label="Permalink to &quot;drain&quot;">​</a></h3><blockquote><p><strong>drain</strong>: <code>true</code></p></blockquote><p>Waits until all received messages are settled.</p><h4 id="overrides" tabindex="-1">Overrides <a class="header-anchor" href="#overrides" aria-label="Permalink to &quot;Overrides&quot;">​</a></h4><p><a href="./CloseOptions"><code>CloseOptions</code></a>.<a href="./CloseOptions#drain"><code>drain</code></a></p><hr><h3 id="timeoutms" tabindex="-1">timeoutMs? <a class="header-anchor" href="#timeoutms" aria-label="Permalink to &quot;timeoutMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>timeoutMs?</strong>: <code>number</code></p></blockquote><p>Maximum time in ms to wait for running work. Afterwards, closes anyway, and the broker delivers the unfinished messages again. A drain then resolves with <code>drained: false</code>, at most half a second later. Without <code>drain</code>, a client still waits for the sends of its connected producers. A fraction is rounded up, and a negative time means now. Default: the client&#39;s <code>operationTimeoutMs</code>.</p><h4 id="inherited-from" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./CloseOptions"><code>CloseOptions</code></a>.<a href="./CloseOptions#timeoutms"><code>timeoutMs</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/DrainOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const DrainOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  DrainOptions as default
};
