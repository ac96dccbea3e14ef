import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: InactiveTopicPolicies","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/InactiveTopicPolicies.md","filePath":"reference/api/@pulsewire/client/interfaces/InactiveTopicPolicies.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/InactiveTopicPolicies.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / InactiveTopicPolicies</p><h1 id="interface-inactivetopicpolicies" tabindex="-1">Interface: InactiveTopicPolicies <a class="header-anchor" href="#interface-inactivetopicpolicies" aria-label="Permalink to &quot;Interface: InactiveTopicPolicies&quot;">​</a></h1><p>Whether and when unused topics are deleted.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="deletewhileinactive" tabindex="-1">deleteWhileInactive <a class="header-anchor" href="#deletewhileinactive" aria-label="Permalink to &quot;deleteWhileInactive&quot;">​</a></h3><blockquote><p><strong>deleteWhileInactive</strong>: <code>boolean</code></p></blockquote><p>Whether unused topics are deleted.</p><hr><h3 id="inactivetopicdeletemode" tabindex="-1">inactiveTopicDeleteMode <a class="header-anchor" href="#inactivetopicdeletemode" aria-label="Permalink to &quot;inactiveTopicDeleteMode&quot;">​</a></h3><blockquote><p><strong>inactiveTopicDeleteMode</strong>: <code>&quot;delete_<wbr>when_<wbr>no_<wbr>subscriptions&quot;</code> | <code>&quot;delete_<wbr>when_<wbr>subscriptions_<wbr>caught_<wbr>up&quot;</code></p></blockquote><p>Which topics count as unused.</p><hr><h3 id="maxinactivedurationseconds" tabindex="-1">maxInactiveDurationSeconds <a class="header-anchor" href="#maxinactivedurationseconds" aria-label="Permalink to &quot;maxInactiveDurationSeconds&quot;">​</a></h3><blockquote><p><strong>maxInactiveDurationSeconds</strong>: <code>number</code></p></blockquote><p>Time in seconds after which an unused topic is deleted.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/InactiveTopicPolicies.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const InactiveTopicPolicies = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  InactiveTopicPolicies as default
};
