import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ServerErrorName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/type-aliases/ServerErrorName.md","filePath":"reference/api/@pulsewire/server/type-aliases/ServerErrorName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/type-aliases/ServerErrorName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / ServerErrorName</p><h1 id="type-alias-servererrorname" tabindex="-1">Type Alias: ServerErrorName <a class="header-anchor" href="#type-alias-servererrorname" aria-label="Permalink to &quot;Type Alias: ServerErrorName&quot;">​</a></h1><blockquote><p><strong>ServerErrorName</strong> = keyof <em>typeof</em> <a href="./../variables/ServerError"><code>ServerError</code></a></p></blockquote><p>The protocol&#39;s name of an error, such as <code>PersistenceError</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/type-aliases/ServerErrorName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ServerErrorName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ServerErrorName as default
};
