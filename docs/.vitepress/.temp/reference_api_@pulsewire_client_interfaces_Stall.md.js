import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Stall","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/Stall.md","filePath":"reference/api/@pulsewire/client/interfaces/Stall.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/Stall.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / Stall</p><h1 id="interface-stall" tabindex="-1">Interface: Stall <a class="header-anchor" href="#interface-stall" aria-label="Permalink to &quot;Interface: Stall&quot;">​</a></h1><p>Something that stops progress. It consists of texts and numbers, so <code>JSON.stringify</code> shows all of it.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="key" tabindex="-1">key? <a class="header-anchor" href="#key" aria-label="Permalink to &quot;key?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>key?</strong>: <code>string</code></p></blockquote><p>The key whose messages wait, if only one is affected. For <code>full</code>, the key with the most messages.</p><hr><h3 id="kind" tabindex="-1">kind <a class="header-anchor" href="#kind" aria-label="Permalink to &quot;kind&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>kind</strong>: <a href="./../type-aliases/StallKind"><code>StallKind</code></a></p></blockquote><p>The kind of the cause.</p><hr><h3 id="reason" tabindex="-1">reason <a class="header-anchor" href="#reason" aria-label="Permalink to &quot;reason&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>reason</strong>: <code>string</code></p></blockquote><p>What has stopped and why, with the latest error.</p><hr><h3 id="since" tabindex="-1">since <a class="header-anchor" href="#since" aria-label="Permalink to &quot;since&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>since</strong>: <code>number</code></p></blockquote><p>When it began, in ms since 1970.</p><hr><h3 id="subscription" tabindex="-1">subscription? <a class="header-anchor" href="#subscription" aria-label="Permalink to &quot;subscription?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>subscription?</strong>: <code>string</code></p></blockquote><p>The name of the subscription, if a consumer is affected.</p><hr><h3 id="topic" tabindex="-1">topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>topic</strong>: <code>string</code></p></blockquote><p>The full name of the topic or partition.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/Stall.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Stall = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Stall as default
};
