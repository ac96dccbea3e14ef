import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: AutoTopicCreation","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/interfaces/AutoTopicCreation.md","filePath":"reference/api/@pulsewire/client/admin/interfaces/AutoTopicCreation.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/interfaces/AutoTopicCreation.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / AutoTopicCreation</p><h1 id="interface-autotopiccreation" tabindex="-1">Interface: AutoTopicCreation <a class="header-anchor" href="#interface-autotopiccreation" aria-label="Permalink to &quot;Interface: AutoTopicCreation&quot;">​</a></h1><p>Whether topics are created on first use.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="allowautotopiccreation" tabindex="-1">allowAutoTopicCreation <a class="header-anchor" href="#allowautotopiccreation" aria-label="Permalink to &quot;allowAutoTopicCreation&quot;">​</a></h3><blockquote><p><strong>allowAutoTopicCreation</strong>: <code>boolean</code></p></blockquote><p>Whether topics are created on first use.</p><hr><h3 id="defaultnumpartitions" tabindex="-1">defaultNumPartitions? <a class="header-anchor" href="#defaultnumpartitions" aria-label="Permalink to &quot;defaultNumPartitions?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>defaultNumPartitions?</strong>: <code>number</code></p></blockquote><p>The number of partitions of these topics.</p><hr><h3 id="topictype" tabindex="-1">topicType? <a class="header-anchor" href="#topictype" aria-label="Permalink to &quot;topicType?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>topicType?</strong>: <code>&quot;partitioned&quot;</code> | <code>&quot;non-partitioned&quot;</code></p></blockquote><p>Whether these topics have partitions.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/interfaces/AutoTopicCreation.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const AutoTopicCreation = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  AutoTopicCreation as default
};
