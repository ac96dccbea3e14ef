import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Disconnection","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/Disconnection.md","filePath":"reference/api/@pulsewire/client/interfaces/Disconnection.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/Disconnection.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / Disconnection</p><h1 id="interface-disconnection" tabindex="-1">Interface: Disconnection <a class="header-anchor" href="#interface-disconnection" aria-label="Permalink to &quot;Interface: Disconnection&quot;">​</a></h1><p>A producer, consumer or reader that has no connection to the broker of its topic.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><a href="./ConnectionSubject"><code>ConnectionSubject</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="error" tabindex="-1">error <a class="header-anchor" href="#error" aria-label="Permalink to &quot;error&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>error</strong>: <a href="./../classes/PulsarError"><code>PulsarError</code></a> | <code>undefined</code></p></blockquote><p>Why the connection ended, or why the last attempt to connect failed. <code>undefined</code> during the first attempt.</p><hr><h3 id="subscription" tabindex="-1">subscription <a class="header-anchor" href="#subscription" aria-label="Permalink to &quot;subscription&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>subscription</strong>: <code>string</code> | <code>undefined</code></p></blockquote><p>The subscription of a consumer or reader. <code>undefined</code> for producers.</p><h4 id="inherited-from" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./ConnectionSubject"><code>ConnectionSubject</code></a>.<a href="./ConnectionSubject#subscription"><code>subscription</code></a></p><hr><h3 id="topic" tabindex="-1">topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>topic</strong>: <code>string</code></p></blockquote><p>The full name of the topic or partition.</p><h4 id="inherited-from-1" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from-1" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./ConnectionSubject"><code>ConnectionSubject</code></a>.<a href="./ConnectionSubject#topic"><code>topic</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/Disconnection.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Disconnection = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Disconnection as default
};
