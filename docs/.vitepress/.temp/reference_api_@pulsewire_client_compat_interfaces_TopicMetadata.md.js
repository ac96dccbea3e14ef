import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TopicMetadata","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/interfaces/TopicMetadata.md","filePath":"reference/api/@pulsewire/client/compat/interfaces/TopicMetadata.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/interfaces/TopicMetadata.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/compat</a> / TopicMetadata</p><h1 id="interface-topicmetadata" tabindex="-1">Interface: TopicMetadata <a class="header-anchor" href="#interface-topicmetadata" aria-label="Permalink to &quot;Interface: TopicMetadata&quot;">​</a></h1><p>Information about a topic, for a message router.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="numpartitions" tabindex="-1">numPartitions <a class="header-anchor" href="#numpartitions" aria-label="Permalink to &quot;numPartitions&quot;">​</a></h3><blockquote><p><strong>numPartitions</strong>: <code>number</code></p></blockquote><p>The number of partitions.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/interfaces/TopicMetadata.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TopicMetadata = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TopicMetadata as default
};
