import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Pulsewire","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/index.md","filePath":"reference/api/index.md"}');
const _sfc_main = { name: "reference/api/index.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><h1 id="pulsewire" tabindex="-1">Pulsewire <a class="header-anchor" href="#pulsewire" aria-label="Permalink to &quot;Pulsewire&quot;">​</a></h1><h2 id="modules" tabindex="-1">Modules <a class="header-anchor" href="#modules" aria-label="Permalink to &quot;Modules&quot;">​</a></h2><ul><li><a href="./@pulsewire/client/">@pulsewire/client</a></li><li><a href="./@pulsewire/client/admin/">@pulsewire/client/admin</a></li><li><a href="./@pulsewire/client/avro/">@pulsewire/client/avro</a></li><li><a href="./@pulsewire/client/compat/">@pulsewire/client/compat</a></li><li><a href="./@pulsewire/client/nestjs/">@pulsewire/client/nestjs</a></li><li><a href="./@pulsewire/client/opentelemetry/">@pulsewire/client/opentelemetry</a></li><li><a href="./@pulsewire/client/protobuf/">@pulsewire/client/protobuf</a></li><li><a href="./@pulsewire/client/protobuf-es/">@pulsewire/client/protobuf-es</a></li><li><a href="./@pulsewire/client/rxjs/">@pulsewire/client/rxjs</a></li><li><a href="./@pulsewire/client/unwrap/">@pulsewire/client/unwrap</a></li><li><a href="./@pulsewire/server/">@pulsewire/server</a></li><li><a href="./@pulsewire/server/msw/">@pulsewire/server/msw</a></li><li><a href="./@pulsewire/server/regions/">@pulsewire/server/regions</a></li><li><a href="./@pulsewire/server/testing/">@pulsewire/server/testing</a></li><li><a href="./@pulsewire/server/vitest/">@pulsewire/server/vitest</a></li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/index.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const index = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  index as default
};
