import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pulsar.client.api.BatcherBuilder;
import org.apache.pulsar.client.api.CompressionType;
import org.apache.pulsar.client.api.Consumer;
import org.apache.pulsar.client.api.Message;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.Schema;
import org.apache.pulsar.client.api.SubscriptionType;

/**
 * The typed service with the official Java client. Its arguments are `URL ORDERS_FILE SENDS_IN_FLIGHT`, and
 * `everyday/workload.ts` describes its input and its output.
 */
public class Everyday {
    public static class Item {
        public String sku;
        public int count;
        public double price;
    }

    public static class Order {
        public String id;
        public String customer;
        public long placedAt;
        public boolean paid;
        public String note;
        public List<Item> items;
    }

    static final Schema<Order> SCHEMA = Schema.JSON(Order.class);

    public static void main(String[] args) throws Exception {
        Order[] orders = new ObjectMapper().readValue(new File(args[1]), Order[].class);
        BufferedReader steps = new BufferedReader(new InputStreamReader(System.in));
        try (PulsarClient client = PulsarClient.builder().serviceUrl(args[0]).build()) {
            Producer<Order> producer = null;
            String topic = null;
            int count = 0;
            for (String line; (line = steps.readLine()) != null; ) {
                String[] step = line.split(" ");
                long startNs = System.nanoTime();
                switch (step[0]) {
                    case "open" -> {
                        topic = step[1];
                        count = Integer.parseInt(step[2]);
                        subscribe(client, topic).close();
                        producer = client.newProducer(SCHEMA).topic(topic).compressionType(CompressionType.LZ4)
                                // By default, Java leaves entries of up to 4 KiB uncompressed.
                                .compressionMinMsgBodySize(0)
                                .batcherBuilder(BatcherBuilder.KEY_BASED)
                                .batchingMaxPublishDelay(1, TimeUnit.MILLISECONDS).create();
                    }
                    case "send" -> send(producer, orders, count, Integer.parseInt(args[2]));
                    case "receive" -> receive(client, topic, count);
                    case "close" -> producer.close();
                    default -> throw new IllegalArgumentException("unknown step: " + line);
                }
                System.out.printf(Locale.ROOT, "{\"elapsedMs\":%f}%n", (System.nanoTime() - startNs) / 1e6);
            }
        }
    }

    static Consumer<Order> subscribe(PulsarClient client, String topic) throws Exception {
        return client.newConsumer(SCHEMA).topic(topic).subscriptionName("s")
                .subscriptionType(SubscriptionType.Key_Shared).subscribe();
    }

    static void send(Producer<Order> producer, Order[] orders, int count, int window) throws Exception {
        Semaphore free = new Semaphore(window);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        for (int n = 0; n < count; n++) {
            Order order = orders[n % orders.length];
            free.acquire();
            producer.newMessage().value(order).key(order.customer)
                    .property("type", "order.placed").property("request", order.id)
                    .sendAsync().whenComplete((id, error) -> {
                        if (error != null) failure.set(error);
                        free.release();
                    });
        }
        free.acquire(window);
        if (failure.get() != null) throw new IllegalStateException("a send failed", failure.get());
    }

    static void receive(PulsarClient client, String topic, int count) throws Exception {
        try (Consumer<Order> consumer = subscribe(client, topic)) {
            for (int n = 0; n < count; n++) {
                Message<Order> message = consumer.receive();
                if (message.getValue().items.size() != 6 || !"order.placed".equals(message.getProperty("type"))) {
                    throw new IllegalStateException("a message has changed");
                }
                consumer.acknowledgeAsync(message);
            }
        }
    }
}
