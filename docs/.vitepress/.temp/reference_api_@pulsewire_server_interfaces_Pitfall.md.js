import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Pitfall","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/Pitfall.md","filePath":"reference/api/@pulsewire/server/interfaces/Pitfall.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/Pitfall.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / Pitfall</p><h1 id="interface-pitfall" tabindex="-1">Interface: Pitfall <a class="header-anchor" href="#interface-pitfall" aria-label="Permalink to &quot;Interface: Pitfall&quot;">​</a></h1><p>Something that a client has done which works in a test and hurts in production. Only <code>code</code> is meant for programs.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="client" tabindex="-1">client <a class="header-anchor" href="#client" aria-label="Permalink to &quot;client&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>client</strong>: <code>string</code></p></blockquote><p>The producer or consumer, with its library and address, such as <code>producer &quot;a&quot; (Pulsar-Java-v4.<wbr>2.<wbr>4, 10.<wbr>0.<wbr>0.<wbr>7:5012)</code>.</p><hr><h3 id="code" tabindex="-1">code <a class="header-anchor" href="#code" aria-label="Permalink to &quot;code&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>code</strong>: <a href="./../type-aliases/PitfallCode"><code>PitfallCode</code></a></p></blockquote><p>Which pitfall it is.</p><hr><h3 id="harm" tabindex="-1">harm <a class="header-anchor" href="#harm" aria-label="Permalink to &quot;harm&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>harm</strong>: <code>string</code></p></blockquote><p>What has happened, and what will go wrong.</p><hr><h3 id="remedy" tabindex="-1">remedy <a class="header-anchor" href="#remedy" aria-label="Permalink to &quot;remedy&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>remedy</strong>: <code>string</code></p></blockquote><p>What to change.</p><hr><h3 id="subscription" tabindex="-1">subscription? <a class="header-anchor" href="#subscription" aria-label="Permalink to &quot;subscription?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>subscription?</strong>: <code>string</code></p></blockquote><p>The subscription. Missing if the pitfall does not depend on one.</p><hr><h3 id="topic" tabindex="-1">topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>topic</strong>: <code>string</code></p></blockquote><p>The full name of the topic, without the suffix of a partition.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/Pitfall.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Pitfall = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Pitfall as default
};
