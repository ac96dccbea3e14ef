import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: TopicSetup","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/TopicSetup.md","filePath":"reference/api/@pulsewire/client/interfaces/TopicSetup.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/TopicSetup.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / TopicSetup</p><h1 id="interface-topicsetup" tabindex="-1">Interface: TopicSetup <a class="header-anchor" href="#interface-topicsetup" aria-label="Permalink to &quot;Interface: TopicSetup&quot;">​</a></h1><p>How a topic is set up in a cluster. It is data for <code>pulsewire apply</code>, <code>pulsewire dev --topics</code> and the option <code>topics</code> of test clusters. The client neither applies nor checks it.</p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> orders</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;"> defineTopic</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;orders&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">, { setup: { partitions: </span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;">8</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">, policies: { deduplicationEnabled: </span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;">true</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;"> } } });</span></span></code></pre></div><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="partitions" tabindex="-1">partitions? <a class="header-anchor" href="#partitions" aria-label="Permalink to &quot;partitions?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>partitions?</strong>: <code>number</code></p></blockquote><p>The number of partitions, 1 to 10,000. An existing topic with another number is a conflict. Default: a new topic has no partitions, and an existing one can have any number.</p><hr><h3 id="policies" tabindex="-1">policies? <a class="header-anchor" href="#policies" aria-label="Permalink to &quot;policies?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>policies?</strong>: <a href="./TopicSetupPolicies"><code>TopicSetupPolicies</code></a></p></blockquote><p>The policies to set. Those that you omit stay as they are in the cluster.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/TopicSetup.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TopicSetup = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TopicSetup as default
};
