package v5;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.*;
import java.util.stream.*;
import org.apache.pulsar.client.api.v5.*;
import org.apache.pulsar.client.api.v5.config.*;
import org.apache.pulsar.client.api.v5.schema.Schema;

/** Cases for a Pulsar 5 server through the official v5 client. regular_*: ordinary topics; scalable_*: topic://.
 *  PULSAR_URL, PULSAR_ADMIN_URL, CASE_TIMEOUT (s, default 60), CASE_PREFIX (of the names of the cases); args: names (substrings) of cases to run, or -l. */
public class V5 {
    static String env(String k, String d) { String v = System.getenv(k); return v == null || v.isEmpty() ? d : v; }
    static final String URL = env("PULSAR_URL", "pulsar://127.0.0.1:6650");
    static final String ADMIN = env("PULSAR_ADMIN_URL", "http://127.0.0.1:8080").replaceAll("/+$", "") + "/admin/v2/";
    static final String RUN = Long.toString(System.currentTimeMillis() % 1_000_000_000L);
    static final String NS = "public/default";
    static final ObjectMapper JSON = new ObjectMapper();
    static final HttpClient HTTP = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.ALWAYS).connectTimeout(Duration.ofSeconds(5)).build();

    interface Body { void run(PulsarClient cl) throws Exception; }
    interface Act { Object run() throws Exception; }
    static final Map<String, Body> CASES = new LinkedHashMap<>();
    static void add(String n, Body b) { CASES.put(n, b); }

    static void check(boolean c, String what) { if (!c) throw new AssertionError(what); }
    static String cut(Object o) { String s = String.valueOf(o); return s.length() > 200 ? s.substring(0, 200) + "…" : s; }
    static void eq(Object got, Object want, String what) {
        if (!Objects.deepEquals(got, want)) throw new AssertionError(what + ": got " + cut(got) + ", want " + cut(want));
    }
    static void raises(Class<? extends Throwable> k, Act f) {
        try { f.run(); } catch (Throwable e) {
            for (Throwable c = e; c != null; c = c.getCause()) if (k.isInstance(c)) return;
            throw new AssertionError("raised " + e + ", want " + k.getSimpleName());
        }
        throw new AssertionError("no exception, want " + k.getSimpleName());
    }
    static void until(int s, Callable<Boolean> f, String what) throws Exception {
        long end = System.currentTimeMillis() + s * 1000L;
        while (!f.call()) { if (System.currentTimeMillis() > end) throw new AssertionError("not in time: " + what); Thread.sleep(100); }
    }
    static Duration ms(long n) { return Duration.ofMillis(n); }
    static Duration sec(long n) { return Duration.ofSeconds(n); }
    static List<Integer> seq(int a, int b) { return IntStream.range(a, b).boxed().collect(Collectors.toList()); }
    static List<Integer> sorted(Collection<Integer> c) { return c.stream().sorted().collect(Collectors.toList()); }

    // --- REST
    record Answer(int code, String body) { JsonNode json() throws Exception { return JSON.readTree(body); } }
    static Answer http(String method, String path, String body) throws Exception {
        var b = HttpRequest.newBuilder(URI.create(ADMIN + path)).timeout(sec(30))
            .method(method, body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        if (body != null) b.header("Content-Type", "application/json");
        var r = HTTP.send(b.build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(r.statusCode(), r.body());
    }
    static Answer want(int code, String method, String path, String body) throws Exception {
        Answer a = http(method, path, body);
        check(a.code == code, method + " " + path + ": got " + a.code + " " + cut(a.body) + ", want " + code);
        return a;
    }
    static JsonNode get(String path) throws Exception { return want(200, "GET", path, null).json(); }

    // --- topics
    static String reg(String n) { return "persistent://" + NS + "/v5-" + n + "-" + RUN; }
    static String parted(String n, int parts) throws Exception {
        want(204, "PUT", "persistent/" + NS + "/v5-" + n + "-" + RUN + "/partitions", "" + parts);
        return reg(n);
    }
    /** A scalable topic that only the case itself changes. */
    static String scal(String n, int segments) throws Exception {
        String t = "topic://" + NS + "/v5-" + n + "-" + RUN;
        want(204, "PUT", rest(t) + "?numInitialSegments=" + segments, "{}");
        want(204, "POST", rest(t) + "/autoScalePolicy", "{\"enabled\":false}");
        return t;
    }
    static String rest(String t) { return "scalable/" + t.substring(t.indexOf("://") + 3); }
    static List<Integer> active(String t) throws Exception {
        List<Integer> out = new ArrayList<>();
        for (JsonNode s : get(rest(t)).get("segments")) if (s.get("state").asText().equals("ACTIVE")) out.add(s.get("segmentId").asInt());
        return out;
    }
    /** The active segments, sorted by their hashes. */
    static List<Integer> activeByHash(String t) throws Exception {
        Map<Integer, Integer> byStart = new TreeMap<>();
        for (JsonNode s : get(rest(t)).get("segments"))
            if (s.get("state").asText().equals("ACTIVE")) byStart.put(s.at("/hashRange/start").asInt(), s.get("segmentId").asInt());
        return new ArrayList<>(byStart.values());
    }
    static void split(String t, int id) throws Exception { want(204, "POST", rest(t) + "/split/" + id, null); }
    static void merge(String t, int a, int b) throws Exception { want(204, "POST", rest(t) + "/merge/" + a + "/" + b, null); }

    // --- messages
    static final Schema<String> STR = Schema.string();
    static Producer<String> prod(PulsarClient cl, String t) throws Exception { return cl.newProducer(STR).topic(t).create(); }
    static QueueConsumerBuilder<String> queue(PulsarClient cl, String t, String sub) {
        return cl.newQueueConsumer(STR).topic(t).subscriptionName(sub).subscriptionInitialPosition(SubscriptionInitialPosition.EARLIEST)
            .acknowledgmentGroupTime(ms(0));
    }
    static StreamConsumerBuilder<String> stream(PulsarClient cl, String t, String sub) {
        return cl.newStreamConsumer(STR).topic(t).subscriptionName(sub).subscriptionInitialPosition(SubscriptionInitialPosition.EARLIEST)
            .acknowledgmentGroupTime(ms(0));
    }
    static List<MessageId> send(Producer<String> p, int a, int b, int keys) throws Exception {
        List<CompletableFuture<MessageId>> fs = new ArrayList<>();
        for (int i = a; i < b; i++) {
            var m = p.async().newMessage().value("" + i);
            if (keys > 0) m.key("k" + i % keys);
            fs.add(m.send());
        }
        p.async().flush().get(20, TimeUnit.SECONDS);
        List<MessageId> out = new ArrayList<>();
        for (var f : fs) out.add(f.get(20, TimeUnit.SECONDS));
        return out;
    }
    static int num(Message<String> m) { return Integer.parseInt(m.value()); }
    static List<Integer> nums(List<Message<String>> l) { return l.stream().map(V5::num).collect(Collectors.toList()); }
    static <V> List<Message<V>> recv(QueueConsumer<V> c, int n) throws Exception { return recv(c, n, true); }
    static <V> List<Message<V>> recv(QueueConsumer<V> c, int n, boolean ack) throws Exception {
        List<Message<V>> out = new ArrayList<>();
        while (out.size() < n) {
            Message<V> m = c.receive(sec(10));
            check(m != null, "timeout after " + out.size() + " of " + n + " messages");
            out.add(m);
            if (ack) c.acknowledge(m.id());
        }
        return out;
    }
    static List<Message<String>> recv(StreamConsumer<String> c, int n) throws Exception {
        List<Message<String>> out = new ArrayList<>();
        while (out.size() < n) {
            Message<String> m = c.receive(sec(15));
            check(m != null, "timeout after " + out.size() + " of " + n + " messages");
            out.add(m);
        }
        return out;
    }
    /** Receives and acknowledges. The segments made by a split or merge come only when their parents are acknowledged to the end. */
    static List<Message<String>> all(StreamConsumer<String> c, int n) throws Exception {
        List<Message<String>> out = new ArrayList<>();
        long end = System.currentTimeMillis() + 45000;
        while (out.size() < n) {
            check(System.currentTimeMillis() < end, "timeout after " + out.size() + " of " + n + " messages");
            var ms = c.receiveMulti(200, ms(300));
            for (var m : ms) out.add(m);
            if (ms.count() > 0) c.acknowledgeCumulative(ms.lastId());
        }
        return out;
    }
    static void none(QueueConsumer<String> c) throws Exception {
        Message<String> m = c.receive(ms(1000));
        check(m == null, "unexpected message " + (m == null ? "" : m.value()));
    }
    static void none(StreamConsumer<String> c) throws Exception {
        Message<String> m = c.receive(ms(1000));
        check(m == null, "unexpected message " + (m == null ? "" : m.value()));
    }
    /** Each number 0…n-1 once, and the numbers of one key in order. */
    static void inKeyOrder(List<Message<String>> l, int n) {
        Map<String, Integer> last = new HashMap<>();
        for (var m : l) {
            Integer before = last.put(m.key().get(), num(m));
            check(before == null || before < num(m), "key " + m.key().get() + ": " + num(m) + " after " + before);
        }
        eq(sorted(nums(l)), seq(0, n), "all messages, each once");
    }
    static Set<String> keys(Collection<Message<String>> l) { return l.stream().map(m -> m.key().get()).collect(Collectors.toCollection(TreeSet::new)); }

    public static class Order { public int id; public String item; }
    public static class Other { public double id; }

    static void regular() {
        add("regular_produce_queue", cl -> {
            String t = reg("basic");
            var c = queue(cl, t, "s").subscribe();
            var p = cl.newProducer(STR).topic(t).producerName("maker").create();
            eq(p.producerName(), "maker", "producer name");
            Instant at = Instant.ofEpochMilli(1_700_000_000_000L);
            List<CompletableFuture<MessageId>> fs = new ArrayList<>();
            for (int i = 0; i < 200; i++) fs.add(p.async().newMessage().value("" + i).key("k" + i % 5).property("i", "" + i).property("é", "ü").eventTime(at).send());
            for (var f : fs) f.get(10, TimeUnit.SECONDS);
            var l = recv(c, 200);
            eq(nums(l), seq(0, 200), "order");
            for (int i = 0; i < 200; i++) {
                var m = l.get(i);
                eq(m.key().get(), "k" + i % 5, "key");
                eq(m.properties(), Map.of("i", "" + i, "é", "ü"), "properties");
                eq(m.eventTime().get(), at, "event time");
                eq(m.sequenceId(), (long) i, "sequence id");
                eq(MessageId.fromByteArray(m.id().toByteArray()), m.id(), "id through bytes");
            }
            eq(p.lastSequenceId(), 199L, "last sequence id");
            none(c);
            c.close();
            none(queue(cl, t, "s").subscribe());
        });
        add("regular_partitions_each_once", cl -> {
            String t = parted("parts", 4);
            var c = queue(cl, t, "s").subscribe();
            send(prod(cl, t), 0, 400, 0);
            eq(sorted(nums(recv(c, 400))), seq(0, 400), "messages");
            none(c);
            for (int i = 0; i < 4; i++)
                check(get(t.replace("://", "/") + "-partition-" + i + "/stats").get("msgInCounter").asInt() > 0, "partition " + i + " got nothing");
        });
        add("regular_keys_to_partitions_as_v4", cl -> {
            String t = parted("keys", 4);
            var old = org.apache.pulsar.client.api.PulsarClient.builder().serviceUrl(URL).build();
            var c = old.newConsumer().topic(t).subscriptionName("s").subscribe();
            var p4 = old.newProducer().topic(t).hashingScheme(org.apache.pulsar.client.api.HashingScheme.Murmur3_32Hash).create();
            for (int i = 0; i < 40; i++) p4.newMessage().key("k" + i).value("4".getBytes()).sendAsync();
            p4.flush();
            var p5 = prod(cl, t);
            for (int i = 0; i < 40; i++) p5.async().newMessage().key("k" + i).value("5").send();
            p5.async().flush().get();
            Map<String, Set<String>> at = new TreeMap<>();
            for (int i = 0; i < 80; i++) {
                var m = c.receive(10, TimeUnit.SECONDS);
                check(m != null, "timeout after " + i);
                at.computeIfAbsent(m.getKey(), k -> new TreeSet<>()).add(m.getTopicName());
            }
            for (var e : at.entrySet()) eq(e.getValue().size(), 1, "partitions of key " + e.getKey());
            old.closeAsync();
        });
        add("regular_schema_json", cl -> {
            String t = reg("json");
            var s = Schema.json(Order.class);
            var c = cl.newQueueConsumer(s).topic(t).subscriptionName("s").subscribe();
            var p = cl.newProducer(s).topic(t).create();
            for (int i = 0; i < 5; i++) { Order o = new Order(); o.id = i; o.item = "item " + i; p.newMessage().value(o).send(); }
            var l = recv(c, 5);
            for (int i = 0; i < 5; i++) eq(l.get(i).value().id + l.get(i).value().item, i + "item " + i, "value");
            eq(get("schemas/" + t.substring(13) + "/schema").get("type").asText(), "JSON", "schema type by REST");
            raises(PulsarClientException.class, () -> cl.newProducer(Schema.json(Other.class)).topic(t).create().newMessage().value(new Other()).send());
        });
        add("regular_schema_string_and_auto", cl -> {
            String t = reg("string");
            var c = queue(cl, t, "s").subscribe();
            var p = prod(cl, t);
            p.newMessage().value("grüße").send();
            eq(recv(c, 1).get(0).value(), "grüße", "value");
            eq(get("schemas/" + t.substring(13) + "/schema").get("type").asText(), "STRING", "schema type by REST");
            var b = cl.newQueueConsumer(Schema.bytes()).topic(t).subscriptionName("b").subscriptionInitialPosition(SubscriptionInitialPosition.EARLIEST).subscribe();
            eq(new String(recv(b, 1).get(0).value(), "UTF-8"), "grüße", "as bytes");
        });
        add("regular_batching", cl -> {
            for (boolean on : new boolean[] {true, false}) {
                String t = reg("batch" + on);
                var c = queue(cl, t, "s").subscribe();
                var p = cl.newProducer(STR).topic(t).batchingPolicy(on
                    ? BatchingPolicy.builder().enabled(true).maxMessages(50).maxPublishDelay(ms(100)).build() : BatchingPolicy.ofDisabled()).create();
                send(p, 0, 200, 0);
                eq(nums(recv(c, 200)), seq(0, 200), "order");
                int entries = get(t.replace("://", "/") + "/internalStats").get("entriesAddedCounter").asInt();
                check(on ? entries < 100 : entries == 200, "batching " + on + ": " + entries + " entries");
            }
        });
        add("regular_chunks_and_compression", cl -> {
            String t = reg("chunks");
            var c = queue(cl, t, "s").subscribe();
            var p = cl.newProducer(STR).topic(t).batchingPolicy(BatchingPolicy.ofDisabled()).compressionPolicy(CompressionPolicy.of(CompressionType.LZ4))
                .chunkingPolicy(ChunkingPolicy.builder().enabled(true).chunkSize(100_000).build()).create();
            StringBuilder b = new StringBuilder();
            Random r = new Random(1);
            while (b.length() < 700_000) b.append((char) (32 + r.nextInt(90)));
            p.newMessage().value(b.toString()).send();
            eq(recv(c, 1).get(0).value(), b.toString(), "large message");
            check(get(t.replace("://", "/") + "/internalStats").get("entriesAddedCounter").asInt() > 4, "not in chunks");
        });
        add("regular_negative_ack", cl -> {
            String t = reg("nack");
            var c = queue(cl, t, "s").negativeAckRedeliveryBackoff(BackoffPolicy.exponential(ms(200), ms(500))).subscribe();
            // No batch: the client can split its negative acknowledgements into two requests, and each would redeliver the batch.
            send(cl.newProducer(STR).topic(t).batchingPolicy(BatchingPolicy.ofDisabled()).create(), 0, 10, 0);
            for (var m : recv(c, 10, false)) if (num(m) % 2 == 0) c.acknowledge(m.id()); else c.negativeAcknowledge(m.id());
            var again = recv(c, 5);
            eq(sorted(nums(again)), List.of(1, 3, 5, 7, 9), "delivered again");
            check(again.get(0).redeliveryCount() > 0, "redelivery count " + again.get(0).redeliveryCount());
            none(c);
        });
        add("regular_ack_timeout", cl -> {
            String t = reg("acktime");
            var c = queue(cl, t, "s").processingTimeout(ProcessingTimeoutPolicy.of(sec(2))).subscribe();
            send(prod(cl, t), 0, 5, 0);
            recv(c, 5, false);
            eq(sorted(nums(recv(c, 5))), seq(0, 5), "delivered again");
        });
        add("regular_dead_letter", cl -> {
            String t = reg("dead"), dead = t + "-mine";
            var d = queue(cl, dead, "d").subscribe();
            var c = queue(cl, t, "s").negativeAckRedeliveryBackoff(BackoffPolicy.exponential(ms(100), ms(200)))
                .deadLetterPolicy(DeadLetterPolicy.builder().maxRedeliverCount(2).deadLetterTopic(dead).build()).subscribe();
            var p = prod(cl, t);
            p.newMessage().key("k").value("7").property("a", "b").send();
            for (int i = 0; i < 3; i++) c.negativeAcknowledge(recv(c, 1, false).get(0).id());
            var m = recv(d, 1).get(0);
            eq(m.value() + m.key().get() + m.properties().get("a"), "7kb", "dead letter");
            none(c);
        });
        add("regular_delayed", cl -> {
            String t = reg("delay");
            var c = queue(cl, t, "s").subscribe();
            var p = prod(cl, t);
            long t0 = System.currentTimeMillis();
            p.newMessage().value("1").deliverAfter(sec(2)).send();
            p.newMessage().value("0").send();
            eq(nums(recv(c, 2)), List.of(0, 1), "order");
            check(System.currentTimeMillis() - t0 >= 1900, "too early");
        });
        add("regular_unload_reconnect", cl -> {
            String t = reg("unload");
            var c = queue(cl, t, "s").subscribe();
            var p = prod(cl, t);
            List<CompletableFuture<MessageId>> fs = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                fs.add(p.async().newMessage().value("" + i).send());
                Thread.sleep(3);
                if (i == 100 || i == 200) want(204, "PUT", t.replace("://", "/") + "/unload", null);
            }
            for (var f : fs) f.get(15, TimeUnit.SECONDS);
            Set<Integer> got = new TreeSet<>();
            while (got.size() < 300) got.add(num(recv(c, 1).get(0)));
        });
        add("regular_queue_consumers_share", cl -> {
            String t = parted("share", 2);
            var a = queue(cl, t, "s").consumerName("a").receiverQueueSize(10).subscribe();
            var b = queue(cl, t, "s").consumerName("b").receiverQueueSize(10).subscribe();
            // a batch goes to one consumer as a whole
            send(cl.newProducer(STR).topic(t).batchingPolicy(BatchingPolicy.ofDisabled()).create(), 0, 400, 0);
            List<Integer> got = new ArrayList<>();
            int[] n = new int[2];
            long end = System.currentTimeMillis() + 15000;
            while (got.size() < 400 && System.currentTimeMillis() < end) for (int i = 0; i < 2; i++) {
                var c = i == 0 ? a : b;
                var m = c.receive(ms(5));
                if (m != null) { c.acknowledge(m.id()); got.add(num(m)); n[i]++; }
            }
            eq(sorted(got), seq(0, 400), "messages");
            check(n[0] > 20 && n[1] > 20, "shares " + n[0] + ", " + n[1]);
        });
        add("regular_stream_consumer_rejected", cl -> {
            String t = reg("stream");
            prod(cl, t).newMessage().value("0").send();
            raises(PulsarClientException.class, () -> stream(cl, t, "s").subscribe());
            eq(nums(recv(queue(cl, t, "s").subscribe(), 1)), List.of(0), "queue consumer");
        });
        add("regular_initial_position", cl -> {
            String t = reg("pos");
            var p = prod(cl, t);
            queue(cl, t, "keeps").subscribe();
            send(p, 0, 5, 0);
            var e = queue(cl, t, "e").subscribe();
            var l = cl.newQueueConsumer(STR).topic(t).subscriptionName("l").subscriptionInitialPosition(SubscriptionInitialPosition.LATEST).subscribe();
            send(p, 5, 8, 0);
            eq(nums(recv(e, 8)), seq(0, 8), "earliest");
            eq(nums(recv(l, 3)), seq(5, 8), "latest");
        });
        add("regular_exclusive_producer", cl -> {
            String t = reg("excl");
            var p = cl.newProducer(STR).topic(t).accessMode(ProducerAccessMode.EXCLUSIVE).create();
            raises(PulsarClientException.class, () -> cl.newProducer(STR).topic(t).accessMode(ProducerAccessMode.EXCLUSIVE).create());
            p.close();
            cl.newProducer(STR).topic(t).accessMode(ProducerAccessMode.EXCLUSIVE).create().close();
        });
        add("regular_transaction", cl -> {
            try (var tx = PulsarClient.builder().serviceUrl(URL).transactionPolicy(TransactionPolicy.builder().timeout(sec(30)).build()).build()) {
                transactions(tx, reg("txn"));
            }
        });
        add("regular_checkpoint_consumer", cl -> checkpoints(cl, parted("check", 2)));
    }

    static void checkpoints(PulsarClient cl, String t) throws Exception {
        queue(cl, t, "keeps").subscribe();
        send(prod(cl, t), 0, 200, 10);
        var c = cl.newCheckpointConsumer(STR).topic(t).startPosition(Checkpoint.earliest()).create();
        List<Message<String>> l = new ArrayList<>();
        for (int i = 0; i < 120; i++) { var m = c.receive(sec(10)); check(m != null, "timeout after " + i); l.add(m); }
        byte[] at = c.checkpoint().toByteArray();
        c.close();
        var d = cl.newCheckpointConsumer(STR).topic(t).startPosition(Checkpoint.fromByteArray(at)).create();
        for (int i = 120; i < 200; i++) { var m = d.receive(sec(10)); check(m != null, "timeout after " + i); l.add(m); }
        inKeyOrder(l, 200);
        check(d.receive(ms(700)) == null, "message too many");
        var e = cl.newCheckpointConsumer(STR).topic(t).startPosition(Checkpoint.latest()).create();
        check(e.receive(ms(700)) == null, "latest: message from before");
    }
    static void transactions(PulsarClient cl, String t) throws Exception {
        var c = queue(cl, t, "s").subscribe();
        var p = prod(cl, t);
        var x = cl.newTransaction();
        for (int i = 0; i < 5; i++) p.newMessage().transaction(x).value("" + i).send();
        none(c);
        x.commit();
        eq(sorted(nums(recv(c, 5, false))), seq(0, 5), "after commit");
        var y = cl.newTransaction();
        for (int i = 5; i < 9; i++) p.newMessage().transaction(y).value("" + i).send();
        y.abort();
        p.newMessage().value("9").send();
        var l = recv(c, 1, false);
        eq(nums(l), List.of(9), "after abort");
        eq(String.valueOf(y.state()), "ABORTED", "state");
        // an acknowledgement in a transaction: undone by abort
        var z = cl.newTransaction();
        c.acknowledge(l.get(0).id(), z);
        z.abort();
        c.close();
        eq(sorted(nums(recv(queue(cl, t, "s").subscribe(), 6))), List.of(0, 1, 2, 3, 4, 9), "all unacknowledged ones again");
    }

    static void scalable() {
        add("scalable_auto_create", cl -> {
            String t = "topic://" + NS + "/v5-auto-" + RUN;
            var c = queue(cl, t, "s").subscribe();
            send(prod(cl, t), 0, 100, 10);
            eq(sorted(nums(recv(c, 100))), seq(0, 100), "messages");
            JsonNode m = get(rest(t));
            eq(m.get("epoch").asInt() + ":" + m.get("segments").size(), "0:1", "epoch and segments");
        });
        add("scalable_auto_create_off", cl -> {
            String ns = "public/v5-off-" + RUN;
            want(204, "PUT", "namespaces/" + ns, "{}");
            want(204, "POST", "namespaces/" + ns + "/autoTopicCreation", "{\"allowAutoTopicCreation\":false}");
            raises(PulsarClientException.NotFoundException.class, () -> prod(cl, "topic://" + ns + "/x"));
            want(404, "GET", "scalable/" + ns + "/x", null);
        });
        add("scalable_rest_life", cl -> {
            String t = "topic://" + NS + "/v5-rest-" + RUN, r = rest(t);
            want(204, "PUT", r + "?numInitialSegments=3", "{\"team\":\"t" + RUN + "\"}");
            want(409, "PUT", r, "{}");
            want(412, "PUT", r + "x?numInitialSegments=0", "{}");
            JsonNode m = get(r);
            eq(m.get("nextSegmentId").asInt() + " " + m.get("segments").get("1").get("hashRange"), "3 {\"start\":21845,\"end\":43689}", "layout");
            eq(get("scalable/" + NS + "?property=team%3Dt" + RUN).toString(), "[\"" + t + "\"]", "list by property");
            want(412, "GET", "scalable/" + NS + "?property=team", null);
            want(204, "POST", r + "/autoScalePolicy", "{\"enabled\":false,\"maxSegments\":5}");
            eq(get(r + "/autoScalePolicy").get("maxSegments").asInt(), 5, "policy");
            want(204, "DELETE", r + "/autoScalePolicy", null);
            want(204, "DELETE", r, null);
            want(404, "GET", r, null);
            want(404, "DELETE", r, null);
        });
        add("scalable_rest_stats", cl -> {
            String t = scal("stats", 2);
            var p = cl.newProducer(STR).topic(t).producerName("maker").batchingPolicy(BatchingPolicy.ofDisabled()).create();
            var c = stream(cl, t, "s").consumerName("c1").subscribe();
            var q = queue(cl, t, "q").subscribe();
            send(p, 0, 50, 10);
            recv(q, 50);
            until(40, () -> {
                JsonNode s = get(rest(t) + "/stats").get("subscriptions");
                return s.path("s").path("msgBacklog").asInt() == 50 && s.path("q").path("msgBacklog").asInt(-1) == 0;
            }, "backlogs 50 and 0");
            JsonNode s = get(rest(t) + "/stats");
            eq(s.at("/subscriptions/s/type").asText() + s.at("/subscriptions/q/type").asText(), "STREAMQUEUE", "types");
            eq(s.at("/subscriptions/s/consumers/0/consumerName").asText(), "c1", "consumer");
            eq(s.at("/layout/segments/1/name").asText(), t.replace("topic:", "segment:") + "/8000-ffff-1", "segment name");
        });
        add("scalable_schema_json", cl -> {
            String t = scal("json", 2);
            var s = Schema.json(Order.class);
            var c = cl.newQueueConsumer(s).topic(t).subscriptionName("s").subscribe();
            var p = cl.newProducer(s).topic(t).create();
            for (int i = 0; i < 20; i++) { Order o = new Order(); o.id = i; o.item = "item " + i; p.newMessage().key("k" + i).value(o).send(); }
            eq(recv(c, 20).stream().map(m -> m.value().id).sorted().collect(Collectors.toList()), seq(0, 20), "values");
            raises(PulsarClientException.class, () -> {
                var q = cl.newProducer(Schema.json(Other.class)).topic(t).create();
                return q.newMessage().key("k1").value(new Other()).send();
            });
        });
        add("scalable_stream_key_order", cl -> {
            String t = scal("order", 4);
            var p = prod(cl, t);
            var c = stream(cl, t, "s").subscribe();
            send(p, 0, 1000, 20);
            var l = recv(c, 1000);
            inKeyOrder(l, 1000);
            c.acknowledgeCumulative(l.get(999).id());
            none(c);
        });
        add("scalable_stream_resumes", cl -> {
            String t = scal("resume", 2);
            var p = prod(cl, t);
            var c = stream(cl, t, "s").subscribe();
            send(p, 0, 60, 10);
            List<Message<String>> l = recv(c, 60);
            // The client records a segment's position before it queues the message, so an id can cover a later message
            // of another segment, or omit an earlier one. Send the rest only now, and acknowledge every id.
            send(p, 60, 100, 10);
            for (var m : l) c.acknowledgeCumulative(m.id());
            c.close();
            l.addAll(recv(stream(cl, t, "s").subscribe(), 40));
            inKeyOrder(l, 100);
        });
        add("scalable_checkpoint_consumer", cl -> checkpoints(cl, scal("check", 2)));
        add("scalable_checkpoint_group", cl -> {
            String t = scal("group", 2);
            queue(cl, t, "keeps").subscribe();
            send(prod(cl, t), 0, 200, 20);
            List<CheckpointConsumer<String>> group = new ArrayList<>();
            for (String n : List.of("a", "b")) group.add(cl.newCheckpointConsumer(STR).topic(t).consumerGroup("g").consumerName(n)
                .startPosition(Checkpoint.earliest()).create());
            // A segment that moves to another member is read again from the start.
            Set<Integer> got = new TreeSet<>();
            int[] n = new int[2];
            long end = System.currentTimeMillis() + 15000;
            while ((got.size() < 200 || n[1] == 0) && System.currentTimeMillis() < end) for (int i = 0; i < 2; i++) {
                var m = group.get(i).receive(ms(10));
                if (m != null) { got.add(num(m)); n[i]++; }
            }
            eq(new ArrayList<>(got), seq(0, 200), "messages");
            check(n[0] > 0 && n[1] > 0, "shares " + n[0] + ", " + n[1]);
        });
        add("scalable_transaction", cl -> {
            // only a client with a transaction policy looks for the coordinators, and then at once
            try (var tx = PulsarClient.builder().serviceUrl(URL).transactionPolicy(TransactionPolicy.builder().timeout(sec(30)).build()).build()) {
                transactions(tx, scal("txn", 2));
            }
        });
        add("scalable_split_under_load", cl -> {
            String t = scal("split", 1);
            var p = prod(cl, t);
            var c = stream(cl, t, "s").subscribe();
            var q = queue(cl, t, "q").subscribe();
            List<CompletableFuture<MessageId>> fs = new ArrayList<>();
            for (int i = 0; i < 1500; i++) {
                fs.add(p.async().newMessage().key("k" + i % 30).value("" + i).send());
                if (i % 5 == 0) Thread.sleep(2);
                if (i == 400) split(t, 0);
                if (i == 900) split(t, 1);
            }
            for (var f : fs) f.get(20, TimeUnit.SECONDS);
            eq(active(t), List.of(2, 3, 4), "active segments");
            inKeyOrder(all(c, 1500), 1500);
            eq(sorted(nums(recv(q, 1500))), seq(0, 1500), "queue consumer");
        });
        add("scalable_merge", cl -> {
            String t = scal("merge", 2);
            var p = prod(cl, t);
            var c = stream(cl, t, "s").subscribe();
            send(p, 0, 200, 20);
            merge(t, 0, 1);
            send(p, 200, 400, 20);
            eq(active(t), List.of(2), "active segments");
            eq(get(rest(t)).at("/segments/2/parentIds").toString(), "[0,1]", "parents");
            inKeyOrder(all(c, 400), 400);
        });
        add("scalable_splits_merged_back", cl -> {
            String t = scal("back", 1);
            var p = prod(cl, t);
            var c = stream(cl, t, "s").subscribe();
            var q = queue(cl, t, "q").subscribe();
            List<CompletableFuture<MessageId>> fs = new ArrayList<>();
            for (int i = 0; i < 2700; i++) {
                fs.add(p.async().newMessage().key("k" + i % 40).value("" + i).send());
                if (i % 5 == 0) Thread.sleep(2);
                if (i % 300 != 299) continue;
                var ids = activeByHash(t);
                if (i < 1200) split(t, ids.get(ids.size() / 2));
                else if (ids.size() > 1) merge(t, ids.get(0), ids.get(1));
            }
            for (var f : fs) f.get(20, TimeUnit.SECONDS);
            eq(activeByHash(t).size(), 1, "active segments");
            inKeyOrder(all(c, 2700), 2700);
            eq(sorted(nums(recv(q, 2700))), seq(0, 2700), "queue consumer");
        });
        add("scalable_split_without_consumers", cl -> {
            String t = scal("away", 1);
            Callable<QueueConsumer<String>> latest = () -> cl.newQueueConsumer(STR).topic(t).subscriptionName("s")
                .subscriptionInitialPosition(SubscriptionInitialPosition.LATEST).acknowledgmentGroupTime(ms(0)).subscribe();
            latest.call().close();
            split(t, 0);
            send(prod(cl, t), 0, 100, 10);
            eq(sorted(nums(recv(latest.call(), 100))), seq(0, 100), "messages");
        });
        add("scalable_queue_reads_sealed", cl -> {
            String t = scal("sealed", 1);
            queue(cl, t, "s").subscribe().close();
            var p = prod(cl, t);
            send(p, 0, 100, 10);
            split(t, 0);
            send(p, 100, 200, 10);
            var c = queue(cl, t, "s").subscribe();
            eq(sorted(nums(recv(c, 200))), seq(0, 200), "messages");
            none(c);
        });
        add("scalable_streams_share_segments", cl -> {
            String t = scal("share", 2);
            var a = stream(cl, t, "s").consumerName("a").subscribe();
            var b = stream(cl, t, "s").consumerName("b").subscribe();
            shares(t, "s", Map.of("a", List.of(0), "b", List.of(1)));
            send(prod(cl, t), 0, 300, 30);
            both(a, b, 300);
        });
        add("scalable_streams_share_buckets", cl -> {
            String t = scal("buckets", 1);
            var a = stream(cl, t, "s").consumerName("a").subscribe();
            var b = stream(cl, t, "s").consumerName("b").subscribe();
            shares(t, "s", Map.of("a", List.of(0), "b", List.of(0)));
            send(prod(cl, t), 0, 300, 30);
            both(a, b, 300);
        });
        add("scalable_stream_leaves_returns", cl -> {
            String t = scal("leave", 2);
            var p = prod(cl, t);
            var a = stream(cl, t, "s").consumerName("a").subscribe();
            var b = stream(cl, t, "s").consumerName("b").subscribe();
            a.close();
            shares(t, "s", Map.of("b", List.of(0, 1)));
            send(p, 0, 100, 20);
            var l = recv(b, 100);
            inKeyOrder(l, 100);
            b.acknowledgeCumulative(l.get(99).id());
            a = stream(cl, t, "s").consumerName("a").subscribe();
            shares(t, "s", Map.of("a", List.of(0), "b", List.of(1)));
            send(p, 0, 300, 30);
            both(a, b, 300);
        });
        add("scalable_stream_lost_keeps_place", cl -> {
            String t = scal("lost", 2);
            var other = PulsarClient.builder().serviceUrl(URL).build();
            stream(other, t, "s").consumerName("a").subscribe();
            stream(cl, t, "s").consumerName("b").subscribe();
            other.shutdown();
            Thread.sleep(2000);
            shares(t, "s", Map.of("a", List.of(0), "b", List.of(1)));
            send(prod(cl, t), 0, 40, 20);
            var a = stream(cl, t, "s").consumerName("a").subscribe();
            shares(t, "s", Map.of("a", List.of(0), "b", List.of(1)));
            check(a.receive(sec(10)) != null, "nothing for the returned one");
        });
        add("scalable_stream_lost_is_replaced", cl -> {
            String t = scal("replaced", 2);
            var other = PulsarClient.builder().serviceUrl(URL).build();
            stream(other, t, "s").consumerName("a").subscribe();
            var b = stream(cl, t, "s").consumerName("b").subscribe();
            send(prod(cl, t), 0, 40, 20);
            other.shutdown();
            // The consumer is removed after the grace period, which is a minute by default.
            shares(75, t, "s", Map.of("b", List.of(0, 1)));
            inKeyOrder(all(b, 40), 40);
        });
        add("scalable_streams_get_more_buckets", cl -> {
            String t = scal("more", 1);
            want(204, "POST", rest(t) + "/autoScalePolicy", "{\"enabled\":true}");
            List<StreamConsumer<String>> five = new ArrayList<>();
            for (String n : List.of("a", "b", "c", "d", "e")) five.add(stream(cl, t, "s").consumerName(n).subscribe());
            until(30, () -> active(t).equals(List.of(1)), "new segment");
            eq(get(rest(t)).at("/segments/1/entryBucketSplits").size(), 7, "limits between buckets");
            Map<String, List<Integer>> all = new TreeMap<>();
            for (String n : List.of("a", "b", "c", "d", "e")) all.put(n, List.of(1));
            shares(75, t, "s", all);
            send(prod(cl, t), 0, 500, 50);
            List<Message<String>> l = new ArrayList<>();
            int[] n = new int[5];
            long end = System.currentTimeMillis() + 20000;
            while (l.size() < 500 && System.currentTimeMillis() < end) for (int i = 0; i < 5; i++) {
                var m = five.get(i).receive(ms(10));
                if (m != null) { l.add(m); n[i]++; }
            }
            inKeyOrder(l, 500);
            for (int i : n) check(i > 0, "shares " + Arrays.toString(n));
        });
        add("scalable_subscription_seek", cl -> {
            String t = scal("seek", 2), r = rest(t) + "/subscriptions/";
            queue(cl, t, "keeps").subscribe().close();
            var p = prod(cl, t);
            var c = queue(cl, t, "s").subscribe();
            send(p, 0, 50, 10);
            Thread.sleep(300);
            long at = System.currentTimeMillis();
            Thread.sleep(300);
            send(p, 50, 80, 10);
            recv(c, 80);
            want(204, "POST", r + "s/seek?timestamp=" + at, null);
            eq(sorted(nums(recv(c, 30))), seq(50, 80), "after seek");
            none(c);
            c.close();
            want(204, "POST", r + "keeps/skip-all", null);
            none(queue(cl, t, "keeps").subscribe());
        });
        add("scalable_subscription_rest", cl -> {
            String t = scal("subs", 2), r = rest(t) + "/subscriptions/";
            want(204, "PUT", r + "q?type=QUEUE", null);
            want(204, "PUT", r + "s", null);
            send(prod(cl, t), 0, 30, 10);
            eq(sorted(nums(recv(queue(cl, t, "q").subscribe(), 30))), seq(0, 30), "queue subscription made by REST");
            var c = stream(cl, t, "s").subscribe();
            inKeyOrder(recv(c, 30), 30);
            c.close();
            want(204, "DELETE", r + "s", null);
            check(get(rest(t) + "/stats").at("/subscriptions/s").isMissingNode(), "still there");
        });
        add("scalable_dead_letter", cl -> {
            String t = scal("dead", 1);
            var d = queue(cl, t + "-DLQ", "d").subscribe();
            var c = queue(cl, t, "s").negativeAckRedeliveryBackoff(BackoffPolicy.exponential(ms(100), ms(200)))
                .deadLetterPolicy(DeadLetterPolicy.builder().maxRedeliverCount(1).build()).subscribe();
            prod(cl, t).newMessage().value("7").send();
            for (int i = 0; i < 2; i++) c.negativeAcknowledge(recv(c, 1, false).get(0).id());
            var m = recv(d, 1).get(0);
            eq(m.value() + m.properties().get("REAL_TOPIC") + m.properties().get("REAL_SUBSCRIPTION"), "7" + t + "s", "dead letter");
            none(c);
        });
        add("scalable_namespace_consumer", cl -> {
            String ns = "public/v5-many-" + RUN;
            want(204, "PUT", "namespaces/" + ns, "{}");
            want(204, "PUT", "scalable/" + ns + "/a", "{\"team\":\"x\"}");
            want(204, "PUT", "scalable/" + ns + "/no", "{\"team\":\"y\"}");
            var c = cl.newQueueConsumer(STR).namespace(ns, Map.of("team", "x")).subscriptionName("s")
                .subscriptionInitialPosition(SubscriptionInitialPosition.EARLIEST).subscribe();
            want(204, "PUT", "scalable/" + ns + "/b", "{\"team\":\"x\"}");
            prod(cl, "topic://" + ns + "/a").newMessage().value("1").send();
            prod(cl, "topic://" + ns + "/b").newMessage().value("2").send();
            prod(cl, "topic://" + ns + "/no").newMessage().value("3").send();
            eq(sorted(nums(recv(c, 2))), List.of(1, 2), "messages of the matching topics");
            none(c);
        });
        add("scalable_migrate_regular", cl -> {
            String t = parted("migrate", 2), r = "scalable/" + t.substring(13);
            var c = queue(cl, t, "s").subscribe();
            var p = prod(cl, t);
            send(p, 0, 100, 10);
            want(204, "POST", r + "/migrate", null);
            want(409, "POST", r + "/migrate", null);
            eq(get(r).get("nextSegmentId").asInt(), 4, "next segment id");
            send(p, 100, 200, 10);
            eq(sorted(nums(recv(c, 200))), seq(0, 200), "messages before and after");
        });
        add("scalable_migrate_with_old_producer", cl -> {
            String t = reg("oldprod"), r = "scalable/" + t.substring(13);
            try (var old = org.apache.pulsar.client.api.PulsarClient.builder().serviceUrl(URL).build()) {
                var p = old.newProducer().topic(t).create();
                p.send("0".getBytes());
                var a = want(409, "POST", r + "/migrate", null);
                check(a.body.contains("1 legacy v4 client connection(s) still attached"), cut(a.body));
                p.send("1".getBytes());
                want(204, "POST", r + "/migrate?force=true", null);
                raises(org.apache.pulsar.client.api.PulsarClientException.TopicTerminatedException.class, () -> p.send("2".getBytes()));
            }
            var c = cl.newQueueConsumer(Schema.bytes()).topic(t).subscriptionName("s").subscriptionInitialPosition(SubscriptionInitialPosition.EARLIEST).subscribe();
            eq(recv(c, 2).stream().map(m -> new String(m.value())).sorted().collect(Collectors.toList()), List.of("0", "1"), "messages of the old producer");
        });
    }
    /** Waits until each stream consumer of the subscription has exactly these segments. */
    static void shares(String t, String sub, Map<String, List<Integer>> want) throws Exception { shares(20, t, sub, want); }
    static void shares(int seconds, String t, String sub, Map<String, List<Integer>> want) throws Exception {
        JsonNode[] last = new JsonNode[1];
        try {
            until(seconds, () -> {
                last[0] = get(rest(t) + "/stats").at("/subscriptions/" + sub + "/consumers");
                Map<String, List<Integer>> got = new TreeMap<>();
                for (JsonNode c : last[0]) {
                    List<Integer> ids = new ArrayList<>();
                    for (JsonNode i : c.path("segmentIds")) ids.add(i.asInt());
                    got.put(c.get("consumerName").asText(), sorted(ids));
                }
                return got.equals(want);
            }, "");
        } catch (AssertionError e) { throw new AssertionError("assignment: got " + cut(last[0]) + ", want " + want); }
    }
    /** Two stream consumers get 0…n-1 between them: no key at both, each key in order. */
    static void both(StreamConsumer<String> a, StreamConsumer<String> b, int n) throws Exception {
        List<Message<String>> x = new ArrayList<>(), y = new ArrayList<>();
        long end = System.currentTimeMillis() + 20000;
        while (x.size() + y.size() < n && System.currentTimeMillis() < end) {
            var m = a.receive(ms(20));
            if (m != null) x.add(m);
            m = b.receive(ms(20));
            if (m != null) y.add(m);
        }
        check(!x.isEmpty() && !y.isEmpty(), "shares " + x.size() + ", " + y.size());
        Set<String> k = keys(x);
        k.retainAll(keys(y));
        eq(k, Set.of(), "keys at both");
        x.addAll(y);
        inKeyOrder(x, n);
    }
    static { regular(); scalable(); }

    public static void main(String[] a) throws Exception {
        List<String> want = List.of(a);
        if (want.equals(List.of("-l"))) { CASES.keySet().forEach(System.out::println); return; }
        String prefix = env("CASE_PREFIX", "");
        long limit = Long.parseLong(env("CASE_TIMEOUT", "60"));
        int good = 0, bad = 0;
        ExecutorService ex = Executors.newCachedThreadPool(r -> { Thread t = new Thread(r); t.setDaemon(true); return t; });
        for (var e : CASES.entrySet()) {
            if (!e.getKey().startsWith(prefix)) continue;
            if (!want.isEmpty() && want.stream().noneMatch(w -> e.getKey().contains(w))) continue;
            long t0 = System.currentTimeMillis();
            String err = null;
            Future<?> f = ex.submit(() -> {
                PulsarClient cl = PulsarClient.builder().serviceUrl(URL).operationTimeout(sec(15)).build();
                try { e.getValue().run(cl); } finally { cl.closeAsync(); }
                return null;
            });
            try { f.get(limit, TimeUnit.SECONDS); }
            catch (TimeoutException x) { err = "timeout " + limit + "s"; f.cancel(true); }
            catch (ExecutionException x) {
                Throwable c = x.getCause();
                if (System.getenv("TRACE") != null) c.printStackTrace();
                err = (c instanceof AssertionError ? "" : c.getClass().getSimpleName() + ": ") + c.getMessage();
                err = err.replace('\n', ' ');
                if (err.length() > 400) err = err.substring(0, 400);
            }
            String dt = String.format(Locale.ROOT, " (%.1fs)", (System.currentTimeMillis() - t0) / 1000.0);
            if (err == null) { good++; System.out.println("ok " + e.getKey() + dt); }
            else { bad++; System.out.println("FAIL " + e.getKey() + " " + err + dt); }
            System.out.flush();
        }
        System.out.println(good + " passed, " + bad + " failed");
        System.out.flush();
        Runtime.getRuntime().halt(bad > 0 ? 1 : 0);
    }
}
