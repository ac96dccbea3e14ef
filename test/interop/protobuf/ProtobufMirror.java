import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.*;
import org.apache.pulsar.common.schema.*;
import org.apache.pulsar.shade.org.apache.pulsar.client.impl.schema.ProtobufNativeSchemaUtils;

/**
 * Reads one message of each topic with the registered descriptor, and prints it in Protobuf's text format. Then parses
 * this text and sends the result to TOPIC-back, with Java's form of the descriptor and the text as a property.
 */
public class ProtobufMirror {
    public static void main(String[] topics) throws Exception {
        try (PulsarClient client = PulsarClient.builder().serviceUrl(System.getenv("PULSAR_URL")).build()) {
            for (String topic : topics) {
                try {
                    mirror(client, topic);
                } catch (Exception e) {
                    System.out.println(topic + ": " + e);
                }
            }
        }
        System.exit(0);
    }

    static void mirror(PulsarClient client, String topic) throws Exception {
        var consumer = client.newConsumer(Schema.AUTO_CONSUME()).topic(topic).subscriptionName("mirror")
                .subscriptionInitialPosition(SubscriptionInitialPosition.Earliest).subscribe();
        var received = (DynamicMessage) consumer.receive(30, TimeUnit.SECONDS).getValue().getNativeObject();
        String text = TextFormat.printer().printToString(received);
        var copy = received.newBuilderForType();
        TextFormat.merge(text, copy);
        SchemaInfo info = SchemaInfo.builder().name("").type(SchemaType.PROTOBUF_NATIVE)
                .schema(ProtobufNativeSchemaUtils.serialize(received.getDescriptorForType())).build();
        client.newProducer(Schema.AUTO_PRODUCE_BYTES(Schema.getSchema(info))).topic(topic + "-back").create()
                .newMessage().property("text", text).value(copy.build().toByteArray()).send();
    }
}
