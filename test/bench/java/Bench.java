import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.Consumer;
import org.apache.pulsar.client.api.MessageId;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.SizeUnit;
import org.apache.pulsar.client.api.SubscriptionInitialPosition;

/** The official Java client as a peer of the benchmark. `peers.ts` describes its arguments and its output. */
public class Bench {
    public static void main(String[] args) throws Exception {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in));
        try (PulsarClient client =
                PulsarClient.builder().serviceUrl(args[0]).memoryLimit(512, SizeUnit.MEGA_BYTES).build()) {
            do {
                run(client, Integer.parseInt(args[1]), new byte[Integer.parseInt(args[2])], args.length > 3);
            } while (requests.readLine() != null);
        }
    }

    static void run(PulsarClient client, int messages, byte[] payload, boolean single) throws Exception {
        String topic = "persistent://public/default/bench-java-" + System.nanoTime();
        double cpuBefore = cpuSeconds();
        String rates;
        try (Consumer<byte[]> consumer = client.newConsumer().topic(topic).subscriptionName("s")
                        .subscriptionInitialPosition(SubscriptionInitialPosition.Earliest)
                        .receiverQueueSize(10_000).subscribe();
                Producer<byte[]> producer = client.newProducer().topic(topic).enableBatching(!single)
                        .batchingMaxPublishDelay(1, TimeUnit.MILLISECONDS)
                        .maxPendingMessages(50_000).blockIfQueueFull(true).create()) {
            long start = System.nanoTime();
            if (single) {
                for (int i = 0; i < messages; i++) producer.send(payload);
                rates = rate("single", messages, start);
            } else {
                CompletableFuture<MessageId> last = null;
                for (int i = 0; i < messages; i++) last = producer.sendAsync(payload);
                producer.flush();
                last.get();
                rates = rate("produced", messages, start);
                start = System.nanoTime();
                for (int i = 0; i < messages; i++) consumer.acknowledgeAsync(consumer.receive());
                rates += rate("consumed", messages, start);
            }
        }
        System.out.printf(Locale.ROOT, "{%s\"topic\":\"%s\",\"cpu_s\":%f}%n", rates, topic, cpuSeconds() - cpuBefore);
    }

    static String rate(String name, int messages, long startNs) {
        return String.format(Locale.ROOT, "\"%s_per_s\":%f,", name, messages * 1e9 / (System.nanoTime() - startNs));
    }

    static double cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }
}
