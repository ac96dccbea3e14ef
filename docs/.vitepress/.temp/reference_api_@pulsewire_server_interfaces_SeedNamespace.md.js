import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: SeedNamespace","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/interfaces/SeedNamespace.md","filePath":"reference/api/@pulsewire/server/interfaces/SeedNamespace.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/interfaces/SeedNamespace.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/server</a> / SeedNamespace</p><h1 id="interface-seednamespace" tabindex="-1">Interface: SeedNamespace <a class="header-anchor" href="#interface-seednamespace" aria-label="Permalink to &quot;Interface: SeedNamespace&quot;">​</a></h1><p>Creates a namespace and its tenant, unless they exist. Sets policies of the namespace.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="namespace" tabindex="-1">namespace <a class="header-anchor" href="#namespace" aria-label="Permalink to &quot;namespace&quot;">​</a></h3><blockquote><p><strong>namespace</strong>: <code>string</code></p></blockquote><p>The name of the namespace, such as <code>shop/eu</code>.</p><hr><h3 id="policies" tabindex="-1">policies? <a class="header-anchor" href="#policies" aria-label="Permalink to &quot;policies?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>policies?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>unknown</code>&gt;&gt;</p></blockquote><p>Policies by their names in Pulsar&#39;s admin API, such as <code>message_<wbr>ttl_<wbr>in_<wbr>seconds</code>. Default: none.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/interfaces/SeedNamespace.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const SeedNamespace = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  SeedNamespace as default
};
