import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ConnectionSubject","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/ConnectionSubject.md","filePath":"reference/api/@pulsewire/client/interfaces/ConnectionSubject.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/ConnectionSubject.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ConnectionSubject</p><h1 id="interface-connectionsubject" tabindex="-1">Interface: ConnectionSubject <a class="header-anchor" href="#interface-connectionsubject" aria-label="Permalink to &quot;Interface: ConnectionSubject&quot;">​</a></h1><p>The producer or consumer that a <code>ConnectionChange</code> is about.</p><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./Disconnection"><code>Disconnection</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="subscription" tabindex="-1">subscription <a class="header-anchor" href="#subscription" aria-label="Permalink to &quot;subscription&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>subscription</strong>: <code>string</code> | <code>undefined</code></p></blockquote><p>The subscription of a consumer or reader. <code>undefined</code> for producers.</p><hr><h3 id="topic" tabindex="-1">topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>topic</strong>: <code>string</code></p></blockquote><p>The full name of the topic or partition.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/ConnectionSubject.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ConnectionSubject = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ConnectionSubject as default
};
