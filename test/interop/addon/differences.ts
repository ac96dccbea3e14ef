/** A probe on which the clients differ. */
export interface Difference {
  /** The first cell of its row in docs/guides/migrating-from-pulsar-client.md. */
  readonly row: string;
  readonly official: unknown;
  readonly ours: unknown;
}

const EXPORTS = [
  ...["Athenz", "Basic", "Oauth2", "Tls", "Token"].map((name) => `Authentication${name}`),
  ...["Client", "CryptoKeyReader", "LogLevel", "Message", "MessageId"],
];

/** The differences by the names of their probes. */
export const DIFFERENCES: Readonly<Record<string, Difference>> = {
  "exported names": {
    row: "Exports",
    official: EXPORTS,
    ours: [...EXPORTS, "Consumer", "Producer", "ProtobufNativeSchema", "Reader"].sort(),
  },
  "id in a batch of one": {
    row: "Id of a message that is alone in its batch",
    official: "(L,0,-1,0)",
    ours: "(L,0,-1,-1)",
  },
  "type of properties": {
    row: "`getProperties()`",
    official: ["[]", ["a", "b"]],
    ours: ['{"b":"1","a":"2"}', ["b", "a"]],
  },
  "compacted Shared subscription": {
    row: "`readCompacted` on a Shared subscription",
    official: "rejects Failed to create consumer: InvalidConfiguration",
    ours: "rejects Failed to create consumer: ResultNotAllowedError",
  },
  "receiver queue of 0": {
    row: "`receiverQueueSize: 0`",
    official: [
      "rejects Failed to receive message: InvalidConfiguration",
      "rejects Failed to create consumer: InvalidConfiguration",
    ],
    ours: ["rejects Failed to receive message: TimeOut", "object"],
  },
  "terminated topic": {
    row: "A new producer of a terminated topic",
    official: "rejects Failed to create producer: TimeOut",
    ours: "rejects Failed to create producer: TopicTerminated",
  },
  "encryptionKey with a key reader": {
    row: "`encryptionKey` with a `cryptoKeyReader`",
    official: [["x", false]],
    ours: [["x", true]],
  },
  "closing twice": {
    row: "`close` or `flush` of a closed producer or client",
    official: ["flush producer", "close producer", "close client"].map(
      (call) => `rejects Failed to ${call}: AlreadyClosed`,
    ),
    ours: [null, null, null],
  },
  "closing with a pending send": {
    row: "`producer.close()` with pending sends",
    official: "rejects Failed to send message: AlreadyClosed",
    ours: "object",
  },
  "acknowledging a batch by stored ids": {
    row: "`acknowledgeId` with the deserialized id of a batched message",
    official: ["a", "b"],
    ours: [],
  },
  "dead letters": {
    row: "Dead letters",
    official: [[0, 1, 2], "k", 0, ["ORIGIN_MESSAGE_ID", "REAL_TOPIC", "own"]],
    ours: [
      [0, 1, 2],
      "k",
      5,
      ["ORIGIN_MESSAGE_ID", "ORIGIN_MESSAGE_IDY_TIME", "REAL_SUBSCRIPTION", "REAL_TOPIC", "own"],
    ],
  },
};
