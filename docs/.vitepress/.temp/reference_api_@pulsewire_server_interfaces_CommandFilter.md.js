import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: CommandFilter","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/CommandFilter.md","filePath":"reference/api/@pulsewire/server/interfaces/CommandFilter.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/CommandFilter.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / CommandFilter</p><h1 id="interface-commandfilter" tabindex="-1">Interface: CommandFilter <a class="header-anchor" href="#interface-commandfilter" aria-label="Permalink to &quot;Interface: CommandFilter&quot;">​</a></h1><p>Selects the commands that a fault applies to.</p><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./FailSendOptions"><code>FailSendOptions</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="count" tabindex="-1">count? <a class="header-anchor" href="#count" aria-label="Permalink to &quot;count?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>count?</strong>: <code>number</code></p></blockquote><p>Number of commands after which the fault ends. Default: the fault lasts until it is disposed.</p><hr><h3 id="topic" tabindex="-1">topic? <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>topic?</strong>: <code>string</code></p></blockquote><p>Applies the fault only to commands of this topic. Accepts short and full topic names. Default: all topics.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/CommandFilter.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CommandFilter = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CommandFilter as default
};
