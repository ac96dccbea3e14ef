import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Type Alias: TopicDomainName","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/admin/type-aliases/TopicDomainName.md","filePath":"reference/api/@pulsewire/client/admin/type-aliases/TopicDomainName.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/admin/type-aliases/TopicDomainName.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/client/admin</a> / TopicDomainName</p><h1 id="type-alias-topicdomainname" tabindex="-1">Type Alias: TopicDomainName <a class="header-anchor" href="#type-alias-topicdomainname" aria-label="Permalink to &quot;Type Alias: TopicDomainName&quot;">​</a></h1><blockquote><p><strong>TopicDomainName</strong> = <code>&quot;persistent&quot;</code> | <code>&quot;non-persistent&quot;</code></p></blockquote><p>Whether a topic stores its messages.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/admin/type-aliases/TopicDomainName.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const TopicDomainName = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  TopicDomainName as default
};
