import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"@pulsewire/client/rxjs","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/rxjs/index.md","filePath":"reference/api/@pulsewire/client/rxjs/index.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/rxjs/index.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / @pulsewire/client/rxjs</p><h1 id="pulsewire-client-rxjs" tabindex="-1">@pulsewire/client/rxjs <a class="header-anchor" href="#pulsewire-client-rxjs" aria-label="Permalink to &quot;@pulsewire/client/rxjs&quot;">​</a></h1><p>RxJS streams for views, and operators that receive, process and send messages with backpressure. Install <code>rxjs</code> to use this module.</p><h2 id="interfaces" tabindex="-1">Interfaces <a class="header-anchor" href="#interfaces" aria-label="Permalink to &quot;Interfaces&quot;">​</a></h2><ul><li><a href="./interfaces/AcknowledgingOptions">AcknowledgingOptions</a></li><li><a href="./interfaces/ConnectionStatus">ConnectionStatus</a></li><li><a href="./interfaces/Delivery">Delivery</a></li><li><a href="./interfaces/LightClient">LightClient</a></li><li><a href="./interfaces/MergeMapByKeyOptions">MergeMapByKeyOptions</a></li><li><a href="./interfaces/MessagesOptions">MessagesOptions</a></li><li><a href="./interfaces/SendToOptions">SendToOptions</a></li><li><a href="./interfaces/Subscribing">Subscribing</a></li><li><a href="./interfaces/ViewClient">ViewClient</a></li><li><a href="./interfaces/WatchedMessage">WatchedMessage</a></li><li><a href="./interfaces/WatchOptions">WatchOptions</a></li></ul><h2 id="type-aliases" tabindex="-1">Type Aliases <a class="header-anchor" href="#type-aliases" aria-label="Permalink to &quot;Type Aliases&quot;">​</a></h2><ul><li><a href="./type-aliases/Sendable">Sendable</a></li><li><a href="./type-aliases/Work">Work</a></li></ul><h2 id="functions" tabindex="-1">Functions <a class="header-anchor" href="#functions" aria-label="Permalink to &quot;Functions&quot;">​</a></h2><ul><li><a href="./functions/acknowledging">acknowledging</a></li><li><a href="./functions/createClient">createClient</a></li><li><a href="./functions/mergeMapByKey">mergeMapByKey</a></li><li><a href="./functions/messages$">messages$</a></li><li><a href="./functions/send$">send$</a></li><li><a href="./functions/sendTo">sendTo</a></li><li><a href="./functions/status$">status$</a></li><li><a href="./functions/table$">table$</a></li><li><a href="./functions/watch$">watch$</a></li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/rxjs/index.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const index = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  index as default
};
