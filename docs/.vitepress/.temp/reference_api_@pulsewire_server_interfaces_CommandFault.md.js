import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: CommandFault","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/CommandFault.md","filePath":"reference/api/@pulsewire/server/interfaces/CommandFault.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/CommandFault.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / CommandFault</p><h1 id="interface-commandfault" tabindex="-1">Interface: CommandFault <a class="header-anchor" href="#interface-commandfault" aria-label="Permalink to &quot;Interface: CommandFault&quot;">​</a></h1><p>A fault of commands. Disposing it ends the fault.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><code>Disposable</code></li></ul><h2 id="extended-by" tabindex="-1">Extended by <a class="header-anchor" href="#extended-by" aria-label="Permalink to &quot;Extended by&quot;">​</a></h2><ul><li><a href="./HeldCommands"><code>HeldCommands</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="hits" tabindex="-1">hits <a class="header-anchor" href="#hits" aria-label="Permalink to &quot;hits&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>hits</strong>: <code>number</code></p></blockquote><p>Number of commands that the fault has affected so far.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/CommandFault.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CommandFault = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CommandFault as default
};
