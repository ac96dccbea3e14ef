import { EARLIEST_POSITION, type Position } from "@pulsewire/protocol/position";
import { encodeSubscription } from "@pulsewire/protocol/rest-paths";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { objectIn } from "../answer.ts";
import { flag, isEnabled, kind, long, type Options, pairs, required, SWITCH, text, time } from "../option.ts";
import { entries, items, json } from "../output.ts";
import { checkName, type Resource } from "../resource.ts";
import { PERSISTENT_TOPIC, type Row, type Rows, row, TOPIC } from "../row.ts";

/** Pulsar's own number for this position is larger than JavaScript can represent. Brokers treat both alike. */
const LATEST: Position = { ledgerId: Number.MAX_SAFE_INTEGER, entryId: Number.MAX_SAFE_INTEGER };

function messageIdOf(given: string): Position {
  const [, ledgerId, entryId] = /^(-?\d{1,15}):(-?\d{1,15})$/.exec(given) ?? [];
  if (ledgerId === undefined) throw new UsageError(`'${given}' is not a message id of the form ledgerId:entryId`);
  return { ledgerId: Number(ledgerId), entryId: Number(entryId) };
}

const messageId = kind("ledgerId:entryId", messageIdOf);
const position = kind("position", (given) =>
  given === "earliest" ? EARLIEST_POSITION : given === "latest" ? LATEST : messageIdOf(given),
);

const EXCLUDED = flag("--exclude-reset-position -e", "start after that message");
const PROPERTIES = pairs("--property -p", "a property of the subscription");

/** Returns a subcommand that works on the subscription that `--subscription` names. */
function subscriptionRow<O extends Options>(summary: string, options: O, run: Row<O>["run"]): Row {
  const all: Options = { subscription: required(text("--subscription -s", "name of the subscription")), ...options };
  return row(summary, TOPIC, all, (topic, { subscription, ...values }, context) =>
    run(topic.at(`subscription/${encodeSubscription(checkName(subscription as string))}`), values as never, context),
  );
}

export const SUBSCRIPTIONS: Rows = {
  subscriptions: row("list the subscriptions", TOPIC, {}, (topic) => topic.at("subscriptions").get().then(items)),
  "create-subscription": subscriptionRow(
    "create a subscription",
    {
      start: position("--messageId -m", "earliest, latest or ledgerId:entryId (default: latest)"),
      replicated: flag("--replicated -r", "replicate its position to other clusters"),
      properties: PROPERTIES,
    },
    (subscription, { start = LATEST, replicated, properties }) =>
      subscription.put({ ...start, properties }, { replicated }),
  ),
  unsubscribe: subscriptionRow(
    "delete a subscription",
    { force: flag("--force -f", "disconnect its consumers") },
    (subscription, query) => subscription.delete(query),
  ),
  "get-subscription-properties": subscriptionRow("show the properties of a subscription", {}, async (subscription) => [
    JSON.stringify(objectIn(await subscription.at("properties").get())),
  ]),
  "update-subscription-properties": subscriptionRow(
    "replace the properties of a subscription",
    { properties: PROPERTIES, clear: flag("--clear -c", "remove all properties") },
    (subscription, { properties, clear }) => {
      if (clear === (properties !== undefined)) throw new UsageError("Need to specify either --property or --clear");
      return subscription.at("properties").put(properties ?? {});
    },
  ),
  "get-replicated-subscription-status": subscriptionRow(
    "show whether a subscription is replicated",
    {},
    (subscription) => replication(subscription).get().then(entries),
  ),
  "set-replicated-subscription-status": subscriptionRow(
    "set whether a subscription is replicated",
    SWITCH,
    (subscription, given) => replication(subscription).post(isEnabled(given)),
  ),
  "analyze-backlog": subscriptionRow(
    "count the entries and messages of the backlog",
    {
      start: messageId("--position -p", "id of the first message to count"),
      plain: flag("--plain", "print one line"),
      ignored: flag("--quiet -q", "no effect: only the result is printed"),
    },
    async (subscription, { start, plain }) => {
      const answer = await subscription.at("analyzeBacklog").send("POST", start);
      const counts = objectIn(answer, "entries");
      return plain ? [JSON.stringify(counts)] : json(answer);
    },
  ),
  skip: subscriptionRow(
    "acknowledge the next messages",
    { count: required(long("--count -n", "number of messages")) },
    (subscription, { count }) => subscription.at(`skip/${count}`).post(),
  ),
  "clear-backlog": subscriptionRow("acknowledge all messages", {}, (subscription) =>
    subscription.at("skip_all").post(),
  ),
  "reset-cursor": subscriptionRow(
    "move a subscription to a time or a message",
    {
      seconds: time("--time -t", "how far to go back from now"),
      to: position("--messageId -m", "earliest, latest or ledgerId:entryId"),
      excluded: EXCLUDED,
    },
    (subscription, { seconds, to, excluded }, { runtime }) => {
      if (to !== undefined) return subscription.at("resetcursor").post({ ...to, excluded });
      if (seconds === undefined) throw new UsageError("Need to specify either --time or --messageId");
      return subscription.at(`resetcursor/${runtime.clock.now() - seconds * 1000}`).post();
    },
  ),
  "expire-messages": subscriptionRow(
    "acknowledge the messages before a time or a message",
    {
      seconds: time("--expireTime -t", "age from which messages expire"),
      to: messageId("--position -p", "id of the last message that expires"),
      excluded: EXCLUDED,
    },
    (subscription, { seconds, to, excluded }) => {
      if ((seconds === undefined) === (to === undefined))
        throw new UsageError("Need to specify either --expireTime or --position");
      if (to === undefined) return subscription.at(`expireMessages/${seconds}`).post();
      return subscription.at("expireMessages").post({ ...to, excluded });
    },
  ),
  "expire-messages-all-subscriptions": row(
    "acknowledge old messages for all subscriptions",
    PERSISTENT_TOPIC,
    { seconds: required(time("--expireTime -t", "age from which messages expire")) },
    (topic, { seconds }) => topic.at(`all_subscription/expireMessages/${seconds}`).post(),
  ),
};

function replication(subscription: Resource): Resource {
  return subscription.at("replicatedSubscriptionStatus");
}
