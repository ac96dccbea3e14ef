import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: ReaderOptions<T, Topic>","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/type-aliases/ReaderOptions.md","filePath":"reference/api/@pulsewire/client/type-aliases/ReaderOptions.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/type-aliases/ReaderOptions.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / ReaderOptions</p><h1 id="type-alias-readeroptions-t-topic" tabindex="-1">Type Alias: ReaderOptions&lt;T, Topic&gt; <a class="header-anchor" href="#type-alias-readeroptions-t-topic" aria-label="Permalink to &quot;Type Alias: ReaderOptions\\&lt;T, Topic\\&gt;&quot;">​</a></h1><blockquote><p><strong>ReaderOptions</strong>&lt;<code>T</code>, <code>Topic</code>&gt; = <a href="./../interfaces/ReaderSettings"><code>ReaderSettings</code></a>&lt;<code>T</code>, <code>Topic</code>&gt; &amp; (<a href="./ReaderStart"><code>ReaderStart</code></a> | { <code>startPosition</code>: <code>string</code>; })</p></blockquote><p>Options of <code>client.createReader</code>. Needs <code>topic</code>, and <code>startMessageId</code>, <code>startPosition</code> or <code>start<wbr>Message<wbr>From<wbr>Rollback<wbr>Duration<wbr>Ms</code>.</p><h2 id="type-parameters" tabindex="-1">Type Parameters <a class="header-anchor" href="#type-parameters" aria-label="Permalink to &quot;Type Parameters&quot;">​</a></h2><h3 id="t" tabindex="-1">T <a class="header-anchor" href="#t" aria-label="Permalink to &quot;T&quot;">​</a></h3><p><code>T</code> = <code>Uint8Array</code></p><p>the type of <code>message.value</code>, from <code>schema</code> or the topic&#39;s definition</p><h3 id="topic" tabindex="-1">Topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;Topic&quot;">​</a></h3><p><code>Topic</code> = <code>string</code></p><p>the type of <code>topic</code></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> reader</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> await</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;"> client.</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">createReader</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">({ topic: </span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;orders&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">, startMessageId: MessageId.earliest });</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/type-aliases/ReaderOptions.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const ReaderOptions = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  ReaderOptions as default
};
