import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pulsar.client.api.*;

/** The application of apps.ts with the official client. Answers each line of its input with one line. */
public class App {
  static PulsarClient client;
  static List<String> seen;
  static List<String> errors;
  static TableView<String> view;
  static final Map<String, Producer<String>> producers = new HashMap<>();

  public static void main(String[] args) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      try {
        System.out.println("ok " + run(line.split(" ")));
      } catch (Exception error) {
        System.out.println(error.toString().replace('\n', ' '));
      }
    }
    System.exit(0);
  }

  static String run(String[] words) throws Exception {
    List<String> texts = seen;
    List<String> failures = errors;
    switch (words[0]) {
      case "open" -> {
        client = PulsarClient.builder().serviceUrl(words[1]).build();
        seen = new CopyOnWriteArrayList<>();
        errors = new CopyOnWriteArrayList<>();
        view = null;
        producers.clear();
      }
      case "subscribe" -> client.newConsumer(Schema.STRING).topic(words[1]).subscriptionName("s")
          .subscriptionType(SubscriptionType.valueOf(words[2]))
          .messageListener((consumer, message) -> {
            texts.add(message.getValue());
            consumer.acknowledgeAsync(message);
          })
          .subscribe();
      case "read" -> client.newReader(Schema.STRING).topic(words[1]).startMessageId(MessageId.earliest)
          .readerListener((reader, message) -> texts.add(message.getValue()))
          .create();
      case "view" -> view = client.newTableView(Schema.STRING).topic(words[1]).create();
      case "produce" -> producers.put(words[1], client.newProducer(Schema.STRING).topic(words[1])
          .sendTimeout(Integer.parseInt(words[2]), TimeUnit.MILLISECONDS).create());
      case "send" -> {
        for (String text : words[2].split(",")) {
          producers.get(words[1]).sendAsync(text).whenComplete((id, error) -> {
            if (error != null) failures.add(words[1]);
          });
        }
      }
      case "seen" -> {
        return String.join(",", view == null ? seen : new ArrayList<>(view.values()));
      }
      case "errors" -> {
        return String.join(",", errors);
      }
      case "close" -> client.shutdown();
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    }
    return "";
  }
}
