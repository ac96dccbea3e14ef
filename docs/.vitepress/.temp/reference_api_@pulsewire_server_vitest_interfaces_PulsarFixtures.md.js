import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: PulsarFixtures","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/server/vitest/interfaces/PulsarFixtures.md","filePath":"reference/api/@pulsewire/server/vitest/interfaces/PulsarFixtures.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/server/vitest/interfaces/PulsarFixtures.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../../">Pulsewire</a> / <a href="./../">@pulsewire/server/vitest</a> / PulsarFixtures</p><h1 id="interface-pulsarfixtures" tabindex="-1">Interface: PulsarFixtures <a class="header-anchor" href="#interface-pulsarfixtures" aria-label="Permalink to &quot;Interface: PulsarFixtures&quot;">​</a></h1><p>Fixtures for the tests of <code>test</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="failonpitfalls" tabindex="-1">failOnPitfalls <a class="header-anchor" href="#failonpitfalls" aria-label="Permalink to &quot;failOnPitfalls&quot;">​</a></h3><blockquote><p><strong>failOnPitfalls</strong>: <a href="./../../testing/type-aliases/FailOnPitfalls"><code>FailOnPitfalls</code></a></p></blockquote><p>Whether a test fails if its cluster has seen a pitfall. Change it with <code>test.<wbr>extend({ fail<wbr>On<wbr>Pitfalls: true })</code>, or with <code>{ accept: [codes] }</code> in place of <code>true</code>. Default: false.</p><hr><h3 id="pulsar" tabindex="-1">pulsar <a class="header-anchor" href="#pulsar" aria-label="Permalink to &quot;pulsar&quot;">​</a></h3><blockquote><p><strong>pulsar</strong>: <a href="./../../testing/interfaces/TestCluster"><code>TestCluster</code></a></p></blockquote><p>A cluster for this test alone. It is closed after the test.</p><hr><h3 id="pulsaroptions" tabindex="-1">pulsarOptions <a class="header-anchor" href="#pulsaroptions" aria-label="Permalink to &quot;pulsarOptions&quot;">​</a></h3><blockquote><p><strong>pulsarOptions</strong>: <a href="./../../testing/interfaces/TestClusterOptions"><code>TestClusterOptions</code></a></p></blockquote><p>Options of the cluster. Change them with <code>test.<wbr>extend({ pulsar<wbr>Options: { ... } })</code>.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/server/vitest/interfaces/PulsarFixtures.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const PulsarFixtures = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  PulsarFixtures as default
};
