import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: Gap","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/Gap.md","filePath":"reference/api/@pulsewire/client/interfaces/Gap.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/Gap.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / Gap</p><h1 id="interface-gap" tabindex="-1">Interface: Gap <a class="header-anchor" href="#interface-gap" aria-label="Permalink to &quot;Interface: Gap&quot;">​</a></h1><p>A place where a reader or a non-durable consumer may have missed messages.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="iscertain" tabindex="-1">isCertain? <a class="header-anchor" href="#iscertain" aria-label="Permalink to &quot;isCertain?&quot;">​</a></h3><blockquote><p><code>readonly</code> <code>optional</code> <strong>isCertain?</strong>: <code>boolean</code></p></blockquote><p>True if the client has evidence of missed entries or of another topic. False if it cannot rule them out, which is usual on a topic without a retention. The client always sets it.</p><hr><h3 id="message" tabindex="-1">message <a class="header-anchor" href="#message" aria-label="Permalink to &quot;message&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>message</strong>: <code>string</code></p></blockquote><p>A sentence for logs.</p><hr><h3 id="reason" tabindex="-1">reason <a class="header-anchor" href="#reason" aria-label="Permalink to &quot;reason&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>reason</strong>: <code>&quot;removed&quot;</code> | <code>&quot;replaced&quot;</code></p></blockquote><ul><li><code>removed</code>: the topic no longer has the position, so messages after it may have been removed too.</li><li><code>replaced</code>: the position belongs to another cluster, or to an earlier topic of the same name. Messages can also repeat.</li></ul><hr><h3 id="topic" tabindex="-1">topic <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic&quot;">​</a></h3><blockquote><p><code>readonly</code> <strong>topic</strong>: <code>string</code></p></blockquote><p>The full name of the topic or partition.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/Gap.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const Gap = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  Gap as default
};
