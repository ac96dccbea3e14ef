import { ssrRenderAttrs } from "vue/server-renderer";
import { useSSRContext } from "vue";
import { _ as _export_sfc } from "./plugin-vue_export-helper.1tPrXgE0.js";
const __pageData = JSON.parse('{"title":"Capacity","description":"","frontmatter":{},"headers":[],"relativePath":"guides/capacity.md","filePath":"guides/capacity.md"}');
const _sfc_main = { name: "guides/capacity.md" };
function _sfc_ssrRender(_ctx, _push, _parent, _attrs, $props, $setup, $data, $options) {
  _push(`<div${ssrRenderAttrs(_attrs)}><h1 id="capacity" tabindex="-1">Capacity <a class="header-anchor" href="#capacity" aria-label="Permalink to &quot;Capacity&quot;">​</a></h1><p><code>pulsewire capacity</code> answers questions that come up before a Pulsar cluster is bought: how much traffic crosses zones, how long a recovery takes, and what storage costs. It needs no running cluster.</p><div class="language-sh vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">sh</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">npx</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> --no-install</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;"> pulsewire</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;"> capacity</span></span>
<span class="line"><span style="--shiki-light:#6F42C1;--shiki-dark:#B392F0;">npx</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> --no-install</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;"> pulsewire</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;"> capacity</span><span style="--shiki-light:#032F62;--shiki-dark:#9ECBFF;"> bookie-loss</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> --bookies</span><span style="--shiki-light:#005CC5;--shiki-dark:#79B8FF;"> 30</span></span></code></pre></div><div class="language-text vp-adaptive-theme"><button title="Copy Code" class="copy"></button><span class="lang">text</span><pre class="shiki shiki-themes github-light github-dark vp-code" tabindex="0"><code><span class="line"><span>Loss of a bookie (bookie-loss)</span></span>
<span class="line"><span>     20  MB/s that producers send on average</span></span>
<span class="line"><span>      3  days for which messages are stored</span></span>
<span class="line"><span>      3  copies of each message (Qw)</span></span>
<span class="line"><span>     30  bookies</span></span>
<span class="line"><span>      3  zones. A lost copy is restored in its zone</span></span>
<span class="line"><span>    100  MB/s that each bookie can restore</span></span>
<span class="line"><span>    150  MB/s that a new Kafka broker can copy, for comparison</span></span>
<span class="line"><span></span></span>
<span class="line"><span>0.52 TB  stored on each bookie</span></span>
<span class="line"><span>      9  bookies that restore copies</span></span>
<span class="line"><span>  576 s  until all copies exist again</span></span>
<span class="line"><span>3,456 s  for a Kafka broker with the same data</span></span></code></pre></div><p>Without a name, the command prints all calculations with the values of a worked example. Each value is an option, which <code>pulsewire capacity &lt;name&gt; --help</code> describes. <code>--json</code> prints the results as JSON.</p><table tabindex="0"><thead><tr><th>name</th><th>question</th><th>worked example</th></tr></thead><tbody><tr><td><code>traffic</code></td><td>How much data crosses zones?</td><td>233 MB/s for 50 MB/s from producers. 133 MB/s with Kafka, if consumers read from followers.</td></tr><tr><td><code>bookie-loss</code></td><td>How long are copies missing after the loss of a bookie?</td><td>2.4 hours with 9 bookies, less than 10 minutes with 30.</td></tr><tr><td><code>broker-loss</code></td><td>How many metadata writes follow the loss of a broker?</td><td>12,000 for 4000 topics.</td></tr><tr><td><code>storage</code></td><td>What does it cost to store messages for years?</td><td>$777 million on the disks of bookies, $7 million with <a href="/guides/tiered-storage">tiered storage</a>.</td></tr><tr><td><code>quorums</code></td><td>Which E, Qw and Qa survive the loss of several bookies?</td><td>6, 4 and 3 for two bookies.</td></tr></tbody></table><h2 id="formulas" tabindex="-1">Formulas <a class="header-anchor" href="#formulas" aria-label="Permalink to &quot;Formulas&quot;">​</a></h2><ul><li><strong>Traffic.</strong> A client is in another zone than its broker with a probability of 1 − 1/zones. The same is true for each copy of a message. Only the owner of a topic serves consumers, so they cannot read in their own zone.</li><li><strong>Loss of a bookie.</strong> The other bookies in its zone restore its copies at the same time, so more bookies in a zone make the recovery faster.</li><li><strong>Loss of a broker.</strong> No messages move. For each topic, the new owner marks the last ledger, closes it, and adds a new one to the list.</li><li><strong>Storage.</strong> The messages of each month are paid for in all months after it. With tiered storage, the bookies keep them for some hours only.</li><li><strong>Quorums.</strong> Qa is one more than the number of bookies that can fail. Qw is one more than Qa, so that a <a href="/labs/slow-bookie">slow bookie</a> does not matter. E is the next multiple of the number of zones. For a policy with a value above 5, raise <code>managed<wbr>Ledger<wbr>Max<wbr>Ensemble<wbr>Size</code>, <code>managed<wbr>Ledger<wbr>Max<wbr>Write<wbr>Quorum</code> or <code>managed<wbr>Ledger<wbr>Max<wbr>Ack<wbr>Quorum</code>.</li></ul><p>Tests compare the formulas for traffic and for the loss of a broker with a running cluster.</p></div>`);
}
const _sfc_setup = _sfc_main.setup;
_sfc_main.setup = (props, ctx) => {
  const ssrContext = useSSRContext();
  (ssrContext.modules || (ssrContext.modules = /* @__PURE__ */ new Set())).add("guides/capacity.md");
  return _sfc_setup ? _sfc_setup(props, ctx) : void 0;
};
const capacity = /* @__PURE__ */ _export_sfc(_sfc_main, [["ssrRender", _sfc_ssrRender]]);
export {
  __pageData,
  capacity as default
};
