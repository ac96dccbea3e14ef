import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: LeaderBroker","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/LeaderBroker.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/LeaderBroker.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/LeaderBroker.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / LeaderBroker</p><h1 id="interface-leaderbroker" tabindex="-1">Interface: LeaderBroker <a class="header-anchor" href="#interface-leaderbroker" aria-label="Permalink to &quot;Interface: LeaderBroker&quot;">​</a></h1><p>The broker that coordinates the cluster.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="brokerid" tabindex="-1">brokerId <a class="header-anchor" href="#brokerid" aria-label="Permalink to &quot;brokerId&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>brokerId</strong>: <code>string</code></p></blockquote><p>The id of the broker, <code>host:port</code>.</p><hr><h3 id="serviceurl" tabindex="-1">serviceUrl <a class="header-anchor" href="#serviceurl" aria-label="Permalink to &quot;serviceUrl&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>serviceUrl</strong>: <code>string</code></p></blockquote><p>The URL of its web service.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/LeaderBroker.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const LeaderBroker = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  LeaderBroker as default
};
