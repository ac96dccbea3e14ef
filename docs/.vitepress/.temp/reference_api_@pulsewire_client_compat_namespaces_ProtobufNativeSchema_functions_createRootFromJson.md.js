import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Function: createRootFromJson()","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/compat/namespaces/ProtobufNativeSchema/functions/createRootFromJson.md","filePath":"reference/api/@pulsewire/client/compat/namespaces/ProtobufNativeSchema/functions/createRootFromJson.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/compat/namespaces/ProtobufNativeSchema/functions/createRootFromJson.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../../../">Pulsewire</a> / <a href="./../../../">@pulsewire/client/compat</a> / <a href="./../">ProtobufNativeSchema</a> / createRootFromJson</p><h1 id="function-createrootfromjson" tabindex="-1">Function: createRootFromJson() <a class="header-anchor" href="#function-createrootfromjson" aria-label="Permalink to &quot;Function: createRootFromJson()&quot;">​</a></h1><blockquote><p><strong>createRootFromJson</strong>(<code>rootJson</code>): <code>any</code></p></blockquote><p>Returns a <code>protobuf.Root</code> for the JSON descriptor that <code>pbjs -t json</code> writes. The package <code>protobufjs</code> must be installed.</p><h2 id="parameters" tabindex="-1">Parameters <a class="header-anchor" href="#parameters" aria-label="Permalink to &quot;Parameters&quot;">​</a></h2><h3 id="rootjson" tabindex="-1">rootJson <a class="header-anchor" href="#rootjson" aria-label="Permalink to &quot;rootJson&quot;">​</a></h3><p><code>Record</code>&lt;<code>string</code>, <code>unknown</code>&gt;</p><h2 id="returns" tabindex="-1">Returns <a class="header-anchor" href="#returns" aria-label="Permalink to &quot;Returns&quot;">​</a></h2><p><code>any</code></p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;">const</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> root</span><span style="--shiki-light:#D73A49;--shiki-dark:#F97583;"> =</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;"> ProtobufNativeSchema.</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">createRootFromJson</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(</span><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">require</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;./user_event.json&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">));</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/compat/namespaces/ProtobufNativeSchema/functions/createRootFromJson.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const createRootFromJson = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  createRootFromJson as default
};
