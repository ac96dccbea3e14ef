import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"@pulsewire/client/nestjs","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/nestjs/index.md","filePath":"reference/api/@pulsewire/client/nestjs/index.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/nestjs/index.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / @pulsewire/client/nestjs</p><h1 id="pulsewire-client-nestjs" tabindex="-1">@pulsewire/client/nestjs <a class="header-anchor" href="#pulsewire-client-nestjs" aria-label="Permalink to &quot;@pulsewire/client/nestjs&quot;">​</a></h1><p>A transport for the microservices of NestJS. Install <code>@nestjs/<wbr>microservices</code> to use this module.</p><h2 id="classes" tabindex="-1">Classes <a class="header-anchor" href="#classes" aria-label="Permalink to &quot;Classes&quot;">​</a></h2><ul><li><a href="./classes/ClientPulsar">ClientPulsar</a></li><li><a href="./classes/PulsarContext">PulsarContext</a></li><li><a href="./classes/PulsarModule">PulsarModule</a></li><li><a href="./classes/PulsarRecord">PulsarRecord</a></li><li><a href="./classes/ServerPulsar">ServerPulsar</a></li></ul><h2 id="interfaces" tabindex="-1">Interfaces <a class="header-anchor" href="#interfaces" aria-label="Permalink to &quot;Interfaces&quot;">​</a></h2><ul><li><a href="./interfaces/ClientPulsarOptions">ClientPulsarOptions</a></li><li><a href="./interfaces/PulsarHandlerOptions">PulsarHandlerOptions</a></li><li><a href="./interfaces/PulsarRecordOptions">PulsarRecordOptions</a></li><li><a href="./interfaces/PulsarTransportOptions">PulsarTransportOptions</a></li><li><a href="./interfaces/ServerPulsarOptions">ServerPulsarOptions</a></li></ul><h2 id="type-aliases" tabindex="-1">Type Aliases <a class="header-anchor" href="#type-aliases" aria-label="Permalink to &quot;Type Aliases&quot;">​</a></h2><ul><li><a href="./type-aliases/PulsarEvents">PulsarEvents</a></li><li><a href="./type-aliases/PulsarStatus">PulsarStatus</a></li></ul><h2 id="variables" tabindex="-1">Variables <a class="header-anchor" href="#variables" aria-label="Permalink to &quot;Variables&quot;">​</a></h2><ul><li><a href="./variables/PULSAR_TRANSPORT">PULSAR_TRANSPORT</a></li></ul></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/nestjs/index.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const index = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  index as default
};
