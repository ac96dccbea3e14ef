import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TopicOwner","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/TopicOwner.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/TopicOwner.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/TopicOwner.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / TopicOwner</p><h1 id="interface-topicowner" tabindex="-1">Interface: TopicOwner <a class="header-anchor" href="#interface-topicowner" aria-label="Permalink to &quot;Interface: TopicOwner&quot;">​</a></h1><p>The addresses of the broker that serves a topic. A URL is empty if the broker has no such listener.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="brokerurl" tabindex="-1">brokerUrl <a class="header-anchor" href="#brokerurl" aria-label="Permalink to &quot;brokerUrl&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>brokerUrl</strong>: <code>string</code></p></blockquote><p>The <code>pulsar://</code> URL.</p><hr><h3 id="brokerurltls" tabindex="-1">brokerUrlTls <a class="header-anchor" href="#brokerurltls" aria-label="Permalink to &quot;brokerUrlTls&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>brokerUrlTls</strong>: <code>string</code></p></blockquote><p>The <code>pulsar+ssl://</code> URL.</p><hr><h3 id="httpurl" tabindex="-1">httpUrl <a class="header-anchor" href="#httpurl" aria-label="Permalink to &quot;httpUrl&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>httpUrl</strong>: <code>string</code></p></blockquote><p>The URL of the web service.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/TopicOwner.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TopicOwner = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TopicOwner as default
};
