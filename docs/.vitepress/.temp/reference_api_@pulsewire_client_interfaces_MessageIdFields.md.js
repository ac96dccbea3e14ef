import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Interface: MessageIdFields","description":"","frontmatter":{},"headers":[],"relativePath":"reference/api/@pulsewire/client/interfaces/MessageIdFields.md","filePath":"reference/api/@pulsewire/client/interfaces/MessageIdFields.md"}');
const _sfc_main = { name: "reference/api/@pulsewire/client/interfaces/MessageIdFields.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><p><a href="./../../../">Pulsewire</a> / <a href="./../">@pulsewire/client</a> / MessageIdFields</p><h1 id="interface-messageidfields" tabindex="-1">Interface: MessageIdFields <a class="header-anchor" href="#interface-messageidfields" aria-label="Permalink to &quot;Interface: MessageIdFields&quot;">​</a></h1><p>The parts of a message id, for <code>MessageId.of</code>.</p><h2 id="properties" tabindex="-1">Properties <a class="header-anchor" href="#properties" aria-label="Permalink to &quot;Properties&quot;">​</a></h2><h3 id="batchindex" tabindex="-1">batchIndex? <a class="header-anchor" href="#batchindex" aria-label="Permalink to &quot;batchIndex?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>batchIndex?</strong>: <code>number</code></p></blockquote><p>The index in the batch. Default -1, for a message without a batch.</p><hr><h3 id="batchsize" tabindex="-1">batchSize? <a class="header-anchor" href="#batchsize" aria-label="Permalink to &quot;batchSize?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>batchSize?</strong>: <code>number</code></p></blockquote><p>The number of messages in the batch. Needed to acknowledge a single message of the batch. Default 0.</p><hr><h3 id="entryid" tabindex="-1">entryId <a class="header-anchor" href="#entryid" aria-label="Permalink to &quot;entryId&quot;">​</a></h3><blockquote><p><strong>entryId</strong>: <code>number</code></p></blockquote><p>The entry in the ledger.</p><hr><h3 id="ledgerid" tabindex="-1">ledgerId <a class="header-anchor" href="#ledgerid" aria-label="Permalink to &quot;ledgerId&quot;">​</a></h3><blockquote><p><strong>ledgerId</strong>: <code>number</code></p></blockquote><p>The ledger that stores the message.</p><hr><h3 id="partition" tabindex="-1">partition? <a class="header-anchor" href="#partition" aria-label="Permalink to &quot;partition?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>partition?</strong>: <code>number</code></p></blockquote><p>The number of the partition. Default -1, for a topic without partitions.</p><hr><h3 id="topic" tabindex="-1">topic? <a class="header-anchor" href="#topic" aria-label="Permalink to &quot;topic?&quot;">​</a></h3><blockquote><p><code>optional</code> <strong>topic?</strong>: <code>string</code></p></blockquote><p>The full name of the topic or partition. Needed if the consumer reads several topics.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("reference/api/@pulsewire/client/interfaces/MessageIdFields.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const MessageIdFields = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  MessageIdFields as default
};
