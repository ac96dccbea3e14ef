import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pulsar.client.api.BatchReceivePolicy;
import org.apache.pulsar.client.api.BatcherBuilder;
import org.apache.pulsar.client.api.CompressionType;
import org.apache.pulsar.client.api.Consumer;
import org.apache.pulsar.client.api.ConsumerBuilder;
import org.apache.pulsar.client.api.Message;
import org.apache.pulsar.client.api.Messages;
import org.apache.pulsar.client.api.Producer;
import org.apache.pulsar.client.api.PulsarClient;
import org.apache.pulsar.client.api.Schema;
import org.apache.pulsar.client.api.SubscriptionType;
import org.apache.pulsar.client.api.transaction.Transaction;

/**
 * The typed service with the official Java client. Its arguments are `URL ORDERS_FILE SENDS_IN_FLIGHT`, and
 * `everyday/workload.ts` describes its input and its output. With a further argument, a worker processes up to that many
 * messages in each transaction.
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
        boolean hasTransactions = args.length > 3;
        try (PulsarClient client = PulsarClient.builder().serviceUrl(args[0]).enableTransaction(hasTransactions).build()) {
            Producer<byte[]> results = hasTransactions ? client.newProducer().topic("everyday-results").create() : null;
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
                        consumer(client, topic).subscribe().close();
                        producer = client.newProducer(SCHEMA).topic(topic).compressionType(CompressionType.LZ4)
                                // The threshold of our client. Java's default is 4 KiB.
                                .compressionMinMsgBodySize(1024)
                                .batcherBuilder(BatcherBuilder.KEY_BASED)
                                .batchingMaxPublishDelay(1, TimeUnit.MILLISECONDS).create();
                    }
                    case "send" -> send(producer, orders, count, Integer.parseInt(args[2]));
                    case "receive" -> {
                        if (hasTransactions) process(client, consumer(client, topic), results, count, Integer.parseInt(args[3]));
                        else receive(consumer(client, topic), count);
                    }
                    case "close" -> producer.close();
                    default -> throw new IllegalArgumentException("unknown step: " + line);
                }
                System.out.printf(Locale.ROOT, "{\"elapsedMs\":%f}%n", (System.nanoTime() - startNs) / 1e6);
            }
        }
    }

    static ConsumerBuilder<Order> consumer(PulsarClient client, String topic) {
        return client.newConsumer(SCHEMA).topic(topic).subscriptionName("s").subscriptionType(SubscriptionType.Key_Shared);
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

    static Order checked(Message<Order> message) {
        Order order = message.getValue();
        if (order.items.size() != 6 || !"order.placed".equals(message.getProperty("type"))) {
            throw new IllegalStateException("a message has changed");
        }
        return order;
    }

    static void receive(ConsumerBuilder<Order> builder, int count) throws Exception {
        try (Consumer<Order> consumer = builder.subscribe()) {
            for (int n = 0; n < count; n++) {
                Message<Order> message = consumer.receive();
                checked(message);
                consumer.acknowledgeAsync(message);
            }
        }
    }

    static void process(PulsarClient client, ConsumerBuilder<Order> builder, Producer<byte[]> results, int count, int size)
            throws Exception {
        BatchReceivePolicy policy = BatchReceivePolicy.builder().maxNumMessages(size).timeout(100, TimeUnit.MILLISECONDS).build();
        try (Consumer<Order> consumer = builder.batchReceivePolicy(policy).subscribe()) {
            for (int left = count; left > 0; ) {
                Messages<Order> messages = consumer.batchReceive();
                if (messages.size() == 0) continue;
                Transaction transaction = client.newTransaction().build().get();
                for (Message<Order> message : messages) {
                    results.newMessage(transaction).value(checked(message).id.getBytes(StandardCharsets.UTF_8)).sendAsync();
                }
                consumer.acknowledgeAsync(messages, transaction);
                // The commit awaits the sends and the acknowledgements, and fails if one of them has failed.
                transaction.commit().get();
                left -= messages.size();
            }
        }
    }
}
