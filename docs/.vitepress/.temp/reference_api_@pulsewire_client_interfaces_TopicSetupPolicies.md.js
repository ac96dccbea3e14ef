import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TopicSetupPolicies","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/TopicSetupPolicies.md","filePath":"reference/api/@pulsewire/client/interfaces/TopicSetupPolicies.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/TopicSetupPolicies.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TopicSetupPolicies</p><h1 id="interface-topicsetuppolicies" tabindex="-1">Interface: TopicSetupPolicies <a class="header-anchor" href="#interface-topicsetuppolicies" aria-label="Permalink to &quot;Interface: TopicSetupPolicies&quot;">​</a></h1><p>The policies that the <code>setup</code> of a topic can have.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="compactionthreshold" tabindex="-1">compactionThreshold? <a class="header-anchor" href="#compactionthreshold" aria-label="Permalink to &quot;compactionThreshold?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>compactionThreshold?</strong>: <code>number</code></p></blockquote><p>Backlog in bytes at which the topic is compacted. 0 disables automatic compaction.</p><hr><h3 id="deduplicationenabled" tabindex="-1">deduplicationEnabled? <a class="header-anchor" href="#deduplicationenabled" aria-label="Permalink to &quot;deduplicationEnabled?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>deduplicationEnabled?</strong>: <code>boolean</code></p></blockquote><p>Whether the broker drops duplicates.</p><hr><h3 id="inactivetopicpolicies" tabindex="-1">inactiveTopicPolicies? <a class="header-anchor" href="#inactivetopicpolicies" aria-label="Permalink to &quot;inactiveTopicPolicies?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>inactiveTopicPolicies?</strong>: <a href="./InactiveTopicPolicies"><code>Inactive<wbr>Topic<wbr>Policies</code></a></p></blockquote><p>Whether and when the unused topic is deleted. Default: a topic without a subscription is kept.</p><hr><h3 id="messagettl" tabindex="-1">messageTTL? <a class="header-anchor" href="#messagettl" aria-label="Permalink to &quot;messageTTL?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>messageTTL?</strong>: <code>number</code></p></blockquote><p>Time in seconds after which unacknowledged messages expire. 0 disables expiry. <code>send</code> rejects a delay that reaches it.</p><hr><h3 id="retention" tabindex="-1">retention? <a class="header-anchor" href="#retention" aria-label="Permalink to &quot;retention?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>retention?</strong>: <a href="./RetentionPolicies"><code>RetentionPolicies</code></a></p></blockquote><p>How long acknowledged messages are kept: <code>{ retention<wbr>Time<wbr>In<wbr>Minutes, retention<wbr>Size<wbr>In<wbr>MB }</code>. -1 means no limit.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/TopicSetupPolicies.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TopicSetupPolicies = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TopicSetupPolicies as default
};
