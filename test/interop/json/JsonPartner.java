import com.fasterxml.jackson.annotation.*;
import com.fasterxml.jackson.annotation.JsonFormat.Shape;
import java.math.BigDecimal;
import java.time.*;
import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.*;
import org.apache.pulsar.shade.com.fasterxml.jackson.databind.PropertyNamingStrategies;
import org.apache.pulsar.shade.com.fasterxml.jackson.databind.annotation.JsonNaming;

/** Uses topics with Schema.JSON. Answers each line `COMMAND CLASS TOPIC` with `ok RESULT` or `error REASON`. */
public class JsonPartner {
    static final Instant AT = Instant.parse("2026-01-02T03:04:05.678Z");
    static final LocalDate DAY = LocalDate.of(2026, 1, 2);
    static final long BIG = 9007199254740993L;

    public record Line(String sku) {}

    public record Plain(String id, long big, int count, double price, Boolean gift, Instant at, byte[] raw,
            List<Line> lines, Map<String, String> labels, String note) {}

    public enum State { OPEN, PAID }

    public record Typed(int count, long big, boolean gift, State state, LocalDate day, BigDecimal price,
            Date seen, OffsetDateTime due, UUID uuid) {}

    public enum Status { @JsonProperty("new") NEW, @JsonProperty("paid") PAID }

    public enum Level {
        LOW, HIGH;

        @JsonValue
        public int code() {
            return 10 + ordinal();
        }
    }

    public record Formatted(
            @JsonFormat(shape = Shape.STRING) Instant iso,
            @JsonFormat(shape = Shape.NUMBER_INT, without = JsonFormat.Feature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS) Instant millis,
            @JsonFormat(shape = Shape.STRING) Date seen,
            @JsonFormat(shape = Shape.STRING) LocalDate day,
            @JsonFormat(pattern = "dd/MM/yyyy") LocalDate printed,
            @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") LocalDateTime local,
            @JsonFormat(shape = Shape.STRING) long big,
            @JsonFormat(shape = Shape.STRING) long text,
            @JsonFormat(shape = Shape.STRING) int count,
            @JsonFormat(shape = Shape.NUMBER) boolean gift,
            Status status, Level level) {}

    public record Id(@JsonValue String value) {}

    public static class Address {
        public String city;
    }

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public static class Renamed {
        public Id orderId;
        public Instant createdAt;
        @JsonProperty("qty") public int quantity;
        @JsonProperty("ts") public Instant changed;
        @JsonIgnore public int secret;
        public int retries;
        @JsonUnwrapped public Address address;
    }

    /** One class for all events. */
    public record Flat(String type, String id, Instant at, Long cents) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({@JsonSubTypes.Type(value = Placed.class, name = "placed"), @JsonSubTypes.Type(value = Paid.class, name = "paid")})
    public interface Event {}

    public record Placed(String id, Instant at) implements Event {}

    public record Paid(String id, long cents) implements Event {}

    static List<Object> samples() {
        Renamed renamed = new Renamed();
        renamed.orderId = new Id("a");
        renamed.createdAt = renamed.changed = AT;
        renamed.quantity = 3;
        renamed.address = new Address();
        renamed.address.city = "Oslo";
        return List.of(
            new Plain("a", BIG, 3, 1.5, true, AT, "test".getBytes(), List.of(new Line("b")), Map.of("k", "v"), null),
            new Typed(3, BIG, true, State.PAID, DAY, new BigDecimal("12.50"), Date.from(AT), AT.atOffset(ZoneOffset.UTC), new UUID(0, 0)),
            new Formatted(AT, AT, Date.from(AT), DAY, DAY, DAY.atTime(3, 4, 5), BIG, BIG, 3, true, Status.PAID, Level.HIGH),
            renamed, new Flat("placed", "a", AT, null), new Flat("paid", "a", null, BIG), new Placed("a", AT), new Paid("a", BIG));
    }

    static Consumer<?> consumer;

    static <T> String run(PulsarClient client, String command, Class<T> type, String topic) throws Exception {
        Schema<T> schema = Schema.JSON(type);
        List<T> samples = samples().stream().filter(type::isInstance).map(type::cast).toList();
        List<String> texts = new ArrayList<>();
        switch (command) {
            case "definition" -> texts.add(schema.getSchemaInfo().getSchemaDefinition());
            case "samples" -> samples.forEach(sample -> texts.add(new String(schema.encode(sample))));
            case "send" -> {
                try (Producer<T> producer = client.newProducer(schema).topic(topic).create()) {
                    for (T sample : samples) producer.send(sample);
                }
            }
            case "subscribe" -> {
                if (consumer != null) consumer.close();
                consumer = client.newConsumer(schema).topic(topic).subscriptionName("theirs")
                    .subscriptionInitialPosition(SubscriptionInitialPosition.Earliest).subscribe();
            }
            case "receive" -> {
                while (texts.size() < samples.size()) {
                    texts.add(new String(schema.encode(type.cast(consumer.receive(20, TimeUnit.SECONDS).getValue()))));
                }
            }
            default -> throw new IllegalArgumentException(command);
        }
        return String.join(" ", texts);
    }

    public static void main(String[] args) throws Exception {
        try (PulsarClient client = PulsarClient.builder().serviceUrl(args[0]).build()) {
            for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
                String[] words = input.nextLine().split(" ");
                try {
                    System.out.println("ok " + run(client, words[0], Class.forName("JsonPartner$" + words[1]), words[2]));
                } catch (Exception error) {
                    System.out.println("error " + error.toString().replaceAll("\\s+", " "));
                }
            }
        }
    }
}
