import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: PolicyChange","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/PolicyChange.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/PolicyChange.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/PolicyChange.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / PolicyChange</p><h1 id="interface-policychange" tabindex="-1">Interface: PolicyChange <a class="header-anchor" href="#interface-policychange" aria-label="Permalink to &quot;Interface: PolicyChange&quot;">​</a></h1><p>The request of the admin REST API that changes a policy.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><code>Pick</code>&lt;<a href="./AdminRequest"><code>AdminRequest</code></a>, <code>&quot;query&quot;</code> | <code>&quot;body&quot;</code>&gt;</li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="body" tabindex="-1">body? <a class="header-anchor" href="#body" aria-label="Permalink to &quot;body?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>body?</strong>: <code>unknown</code></p></blockquote><p>The body, sent as JSON.</p><h4 id="inherited-from" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./AdminRequest"><code>AdminRequest</code></a>.<a href="./AdminRequest#body"><code>body</code></a></p><hr><h3 id="method" tabindex="-1">method <a class="header-anchor" href="#method" aria-label="Permalink to &quot;method&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>method</strong>: <a href="./../type-aliases/Method"><code>Method</code></a></p></blockquote><p>The HTTP method.</p><hr><h3 id="path" tabindex="-1">path <a class="header-anchor" href="#path" aria-label="Permalink to &quot;path&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>path</strong>: <code>string</code></p></blockquote><p>The path below the namespace, the topic, or the topic followed by the subscription.</p><hr><h3 id="query" tabindex="-1">query? <a class="header-anchor" href="#query" aria-label="Permalink to &quot;query?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>query?</strong>: <code>Readonly</code>&lt;<code>Record</code>&lt;<code>string</code>, <code>QueryValue</code>&gt;&gt;</p></blockquote><p>Parameters for the query of the URL.</p><h4 id="inherited-from-1" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from-1" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./AdminRequest"><code>AdminRequest</code></a>.<a href="./AdminRequest#query"><code>query</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/PolicyChange.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PolicyChange = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PolicyChange as default
};
