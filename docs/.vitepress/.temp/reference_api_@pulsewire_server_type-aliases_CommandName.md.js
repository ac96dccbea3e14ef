import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: CommandName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/CommandName.md","filePath":"reference/api/@pulsewire/server/type-aliases/CommandName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/CommandName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / CommandName</p><h1 id="type-alias-commandname" tabindex="-1">Type Alias: CommandName <a class="header-anchor" href="#type-alias-commandname" aria-label="Permalink to &quot;Type Alias: CommandName&quot;">​</a></h1><blockquote><p><strong>CommandName</strong> = keyof <em>typeof</em> <code>CommandType</code></p></blockquote><p>The protocol&#39;s name of a command, such as <code>SEND</code>, <code>SEND_RECEIPT</code>, <code>ACK</code> or <code>MESSAGE</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/CommandName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const CommandName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  CommandName as default
};
