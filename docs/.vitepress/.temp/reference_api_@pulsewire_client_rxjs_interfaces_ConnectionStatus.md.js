import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: ConnectionStatus","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/interfaces/ConnectionStatus.md","filePath":"reference/api/@pulsewire/client/rxjs/interfaces/ConnectionStatus.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/interfaces/ConnectionStatus.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/rxjs</a> / ConnectionStatus</p><h1 id="interface-connectionstatus" tabindex="-1">Interface: ConnectionStatus <a class="header-anchor" href="#interface-connectionstatus" aria-label="Permalink to &quot;Interface: ConnectionStatus&quot;">​</a></h1><p>Whether a client is connected. Emitted by <code>status$</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="connected" tabindex="-1">connected <a class="header-anchor" href="#connected" aria-label="Permalink to &quot;connected&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>connected</strong>: <code>boolean</code></p></blockquote><p>Whether <code>state</code> is <code>connected</code>.</p><hr><h3 id="error" tabindex="-1">error? <a class="header-anchor" href="#error" aria-label="Permalink to &quot;error?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>error?</strong>: <a href="./../../classes/PulsarError"><code>PulsarError</code></a></p></blockquote><p>Why the client is disconnected.</p><hr><h3 id="state" tabindex="-1">state <a class="header-anchor" href="#state" aria-label="Permalink to &quot;state&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>state</strong>: <code>&quot;connected&quot;</code> | <code>&quot;disconnected&quot;</code> | <code>&quot;closed&quot;</code> | <code>&quot;idle&quot;</code> | <code>&quot;connecting&quot;</code></p></blockquote><ul><li><code>idle</code>: nothing has needed a connection yet, or nothing needs one any more.</li><li><code>connecting</code>: the first producer, consumer or reader is being opened.</li><li><code>connected</code>: all of them are connected.</li><li><code>disconnected</code>: one of them has no connection.</li><li><code>closed</code>: the client is closed.</li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/interfaces/ConnectionStatus.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ConnectionStatus = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ConnectionStatus as default
};
