import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: DeleteOptions","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/DeleteOptions.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/DeleteOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/DeleteOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / DeleteOptions</p><h1 id="interface-deleteoptions" tabindex="-1">Interface: DeleteOptions <a class="header-anchor" href="#interface-deleteoptions" aria-label="Permalink to &quot;Interface: DeleteOptions&quot;">​</a></h1><p>Options for deleting a tenant, a namespace or a topic.</p><h2 id="extends" tabindex="-1">Extends <a class="header-anchor" href="#extends" aria-label="Permalink to &quot;Extends&quot;">​</a></h2><ul><li><a href="./RequestOptions"><code>RequestOptions</code></a></li></ul><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="force" tabindex="-1">force? <a class="header-anchor" href="#force" aria-label="Permalink to &quot;force?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>force?</strong>: <code>boolean</code></p></blockquote><p>Also deletes the contents and disconnects clients. Default false.</p><hr><h3 id="signal" tabindex="-1">signal? <a class="header-anchor" href="#signal" aria-label="Permalink to &quot;signal?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>signal?</strong>: <code>AbortSignal</code></p></blockquote><p>Rejects the request with code <code>Aborted</code> when the signal is aborted.</p><h4 id="inherited-from" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./RequestOptions"><code>RequestOptions</code></a>.<a href="./RequestOptions#signal"><code>signal</code></a></p><hr><h3 id="timeoutms" tabindex="-1">timeoutMs? <a class="header-anchor" href="#timeoutms" aria-label="Permalink to &quot;timeoutMs?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>timeoutMs?</strong>: <code>number</code></p></blockquote><p>Time limit for the request to one host, in ms. Default: the <code>timeoutMs</code> of the admin client.</p><h4 id="inherited-from-1" tabindex="-1">Inherited from <a class="header-anchor" href="#inherited-from-1" aria-label="Permalink to &quot;Inherited from&quot;">​</a></h4><p><a href="./RequestOptions"><code>RequestOptions</code></a>.<a href="./RequestOptions#timeoutms"><code>timeoutMs</code></a></p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/DeleteOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const DeleteOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  DeleteOptions as default
};
