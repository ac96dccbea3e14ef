import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ConnectionChange","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ConnectionChange.md","filePath":"reference/api/@pulsewire/client/type-aliases/ConnectionChange.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ConnectionChange.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ConnectionChange</p><h1 id="type-alias-connectionchange" tabindex="-1">Type Alias: ConnectionChange <a class="header-anchor" href="#type-alias-connectionchange" aria-label="Permalink to &quot;Type Alias: ConnectionChange&quot;">​</a></h1><blockquote><p><strong>ConnectionChange</strong> = <a href="./../interfaces/ConnectionSubject"><code>ConnectionSubject</code></a> &amp; ({ <code>afterMs</code>: <code>number</code>; <code>state</code>: <code>&quot;connected&quot;</code>; } | { <code>error</code>: <a href="./../classes/PulsarError"><code>PulsarError</code></a>; <code>state</code>: <code>&quot;disconnected&quot;</code>; } | { <code>delayMs</code>: <code>number</code>; <code>error</code>: <a href="./../classes/PulsarError"><code>PulsarError</code></a>; <code>state</code>: <code>&quot;retrying&quot;</code>; } | { <code>error</code>: <a href="./../classes/PulsarError"><code>PulsarError</code></a>; <code>state</code>: <code>&quot;failed&quot;</code>; })</p></blockquote><p>A change of the connection between a producer or consumer and the broker of its topic.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ConnectionChange.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ConnectionChange = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ConnectionChange as default
};
