import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.v5.*;
import org.apache.pulsar.client.api.v5.config.*;
import org.apache.pulsar.client.api.v5.schema.Schema;

/**
 * Uses a scalable topic with the official client: sends messages until it reads a line, and consumes until its input ends.
 * Arguments: the topic, the number of keys, and the names of its stream consumers. Prints "ready", "rejected NUMBER REASON" and "sent COUNT", and "CONSUMER KEY VALUE MILLISECONDS" for
 * each message. Also prints "late KEY VALUE" for a message of a segment that its stream consumer has already released.
 */
public class Partner {
    interface Receiver { Message<String> next() throws Exception; }
    interface Acknowledger { void acknowledge(MessageId id) throws Exception; }

    static volatile boolean stopped = false;
    static volatile boolean ending = false;

    /** Stops sending after a line, and ends the process with its input, also if the test has crashed. */
    static void readInput() {
        try {
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
            while (input.readLine() != null) stopped = true;
        } catch (IOException error) {
            print("failed " + error);
        }
        ending = true;
        Runtime.getRuntime().halt(0);
    }

    static synchronized void print(String line) {
        System.out.println(line);
        System.out.flush();
    }

    static void consume(String name, Receiver receiver, Acknowledger acknowledger) {
        Thread thread = new Thread(() -> {
            while (!ending) {
                try {
                    Message<String> message = receiver.next();
                    if (message == null) continue;
                    print(name + " " + message.key().get() + " " + message.value() + " " + System.currentTimeMillis());
                    acknowledger.acknowledge(message.id());
                } catch (Exception error) {
                    if (!ending) print("failed " + name + " " + error);
                    return;
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * Reports a message that the next consumer of its segment receives too. The client has this race:
     *
     * 1. A message arrives while the client's internal thread is busy.
     * 2. The client releases the segment, and forgets that it has to discard the segment's messages.
     * 3. The thread passes the message to the application, whose acknowledgement has no effect.
     */
    static Message<String> receiveAndReportLate(StreamConsumer<String> stream, Duration wait) throws Exception {
        Message<String> message = stream.receive(wait);
        if (message == null) return null;
        Object segment = field(message.id(), "segmentId");
        // A release adds the segment to the second map before it removes it from the first.
        boolean isHeld = ((Map<?, ?>) field(stream, "segmentConsumers")).containsKey(segment)
            || ((Map<?, ?>) field(stream, "drainingConsumers")).containsKey(segment);
        if (!isHeld) print("late " + message.key().get() + " " + message.value());
        return message;
    }

    static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    static CompletableFuture<MessageId> send(Producer<String> producer, int number, int keys) {
        return producer.async().newMessage().key("k" + number % keys).value("official:" + number).send();
    }

    public static void main(String[] args) {
        try {
            use(args);
            Runtime.getRuntime().halt(0);
        } catch (Exception error) {
            print("failed " + error);
            // Threads of the client would keep the process alive.
            Runtime.getRuntime().halt(1);
        }
    }

    static void use(String[] args) throws Exception {
        String topic = args[0];
        int keys = Integer.parseInt(args[1]);
        Duration wait = Duration.ofMillis(200);
        var earliest = SubscriptionInitialPosition.EARLIEST;
        PulsarClient client = PulsarClient.builder().serviceUrl(System.getenv("PULSAR_URL")).build();
        var queue = client.newQueueConsumer(Schema.string()).topic(topic).subscriptionName("queue")
            .subscriptionInitialPosition(earliest).acknowledgmentGroupTime(Duration.ZERO).subscribe();
        var reader = client.newCheckpointConsumer(Schema.string()).topic(topic).startPosition(Checkpoint.earliest()).create();
        consume("queue", () -> queue.receive(wait), queue::acknowledge);
        for (String name : List.of(args).subList(2, args.length)) {
            var stream = client.newStreamConsumer(Schema.string()).topic(topic).subscriptionName("stream").consumerName(name)
                .subscriptionInitialPosition(earliest).acknowledgmentGroupTime(Duration.ZERO).subscribe();
            consume("stream", () -> receiveAndReportLate(stream, wait), stream::acknowledgeCumulative);
        }
        consume("reader", () -> reader.receive(wait), id -> { });
        // The client can lose a batched send when a segment is sealed: the send finds its producer open -> the producer
        // closes and fails its messages -> the send joins a batch that nothing ends. So only the first messages are batched.
        List<CompletableFuture<MessageId>> sends = new ArrayList<>();
        try (Producer<String> batching = client.newProducer(Schema.string()).topic(topic).create()) {
            while (sends.size() < 500) sends.add(send(batching, sends.size(), keys));
            for (var send : sends) send.get(30, TimeUnit.SECONDS);
        }
        Producer<String> producer = client.newProducer(Schema.string()).topic(topic)
            .batchingPolicy(BatchingPolicy.ofDisabled()).create();
        print("ready");

        Thread input = new Thread(Partner::readInput);
        input.start();
        while (!stopped) {
            sends.add(send(producer, sends.size(), keys));
            if (sends.size() % 5 == 0) Thread.sleep(5);
        }
        for (int i = 0; i < sends.size(); i++) {
            try {
                sends.get(i).get(30, TimeUnit.SECONDS);
            } catch (ExecutionException error) {
                print("rejected " + i + " " + error.getCause());
            }
        }
        print("sent " + sends.size());
        input.join();
    }
}
