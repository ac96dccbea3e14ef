import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Variable: PULSAR_TRANSPORT","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/nestjs/variables/PULSAR_TRANSPORT.md","filePath":"reference/api/@pulsewire/client/nestjs/variables/PULSAR_TRANSPORT.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/nestjs/variables/PULSAR_TRANSPORT.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/nestjs</a> / PULSAR_TRANSPORT</p><h1 id="variable-pulsar-transport" tabindex="-1">Variable: PULSAR_TRANSPORT <a class="header-anchor" href="#variable-pulsar-transport" aria-label="Permalink to &quot;Variable: PULSAR\\_TRANSPORT&quot;">​</a></h1><blockquote><p><code>const</code> <strong>PULSAR_TRANSPORT</strong>: <code>symbol</code></p></blockquote><p>The id of this transport. In an application with several transports, it keeps a handler from the others.</p><h2 id="example" tabindex="-1">Example <a class="header-anchor" href="#example" aria-label="Permalink to &quot;Example&quot;">​</a></h2><div class="language-ts vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">ts</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">EventPattern</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">(</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;">&quot;orders&quot;</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">, </span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;">PULSAR_TRANSPORT</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;">, { concurrency: </span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;">10</span><span style="--shiki-light:#24292E;--shiki-dark:#E1E4E8;"> })</span></span></code></pre></div></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/nestjs/variables/PULSAR_TRANSPORT.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PULSAR_TRANSPORT = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PULSAR_TRANSPORT as default
};
