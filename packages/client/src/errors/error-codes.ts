// `npm run generate -- errors` writes docs/reference/errors.md from these docstrings.

/** The codes of errors that the client itself reports. */
export type ClientErrorCode =
  /**
   * The `signal` of the call was aborted.
   * @retry no
   * @remedy Nothing has failed. `cause` has the reason of the signal.
   */
  | "Aborted"
  /**
   * The admin API has rejected a request.
   * @retry sometimes
   * @remedy Read `status` and `reason`. The statuses 429, 502, 503 and 504 are temporary.
   */
  | "AdminRequestFailed"
  /**
   * The client, producer, consumer or reader is closed, or is draining.
   * @retry no
   * @remedy Close it only after its last use. End a `receive` loop on this code.
   */
  | "AlreadyClosed"
  /**
   * No server accepts the connection.
   * @retry sometimes
   * @remedy Check the service URL, and that the cluster is running. If the error names another host, the broker
   * advertises an address that this machine cannot reach; set the client's `listenerName`, or connect through a
   * proxy.
   */
  | "ConnectFailed"
  /**
   * A connection did not open within `connectionTimeoutMs`.
   * @retry yes
   * @remedy Check the firewall, and that the port is that of the URL's scheme.
   */
  | "ConnectTimeout"
  /**
   * The connection ended during the call.
   * @retry sometimes
   * @remedy Repeat the call. Producers and consumers reconnect by themselves.
   */
  | "ConnectionClosed"
  /**
   * A message cannot be encrypted or decrypted.
   * @retry no
   * @remedy Check that the `cryptoKeyReader` has a key with the name in the error.
   */
  | "CryptoError"
  /**
   * A Shared or Key_Shared consumer has acknowledged cumulatively.
   * @retry no
   * @remedy Acknowledge each message.
   */
  | "CumulativeAcknowledgementNotAllowed"
  /**
   * An option or an argument is invalid.
   * @retry no
   * @remedy Correct the option that the error names.
   */
  | "InvalidConfiguration"
  /**
   * A message has a wrong field, or the key function of its definition or an interceptor has failed. Also a new message that deduplication has
   * dropped, if its producer has no `producerName`.
   * @retry no
   * @remedy Correct the message. Nothing was stored.
   */
  | "InvalidMessage"
  /**
   * The service URL cannot be parsed, or contains credentials.
   * @retry no
   * @remedy Write it like `pulsar://host:6650`, and pass credentials as `authentication`.
   */
  | "InvalidServiceUrl"
  /**
   * Unconfirmed messages use all of the client's `memoryLimitBytes`.
   * @retry yes
   * @remedy Await some sends before you start more, or set `blockIfQueueFull` in the options of `createProducer` or
   * `defineTopic`. If this lasts, check `client.health()`.
   */
  | "MemoryBufferIsFull"
  /**
   * A message exceeds the broker's `maxMessageSize`, which is 5 MiB by default.
   * @retry no
   * @remedy Set `chunkingEnabled: true` or `compressionType` in the options of `createProducer` or `defineTopic`, or
   * store the content elsewhere and send a reference.
   */
  | "MessageTooBig"
  /**
   * A producer has `maxPendingMessages` unconfirmed messages.
   * @retry yes
   * @remedy Await some sends before you start more, or set `blockIfQueueFull` in the options of `createProducer` or
   * `defineTopic`. If this lasts, check `client.health()`.
   */
  | "ProducerQueueIsFull"
  /**
   * The other side has sent something that is not Pulsar's protocol.
   * @retry sometimes
   * @remedy Check that the port is the broker's, and that `pulsar://` or `pulsar+ssl://` fits it.
   */
  | "ProtocolViolation"
  /**
   * The payload of a message does not match the consumer's schema, or the message has no value.
   * @retry no
   * @remedy Give the consumer a `deadLetterPolicy`, which takes such messages. Deploy consumers before producers send
   * new enum values or events. Check `hasNullValue` on a topic with tombstones.
   */
  | "SchemaDecoding"
  /**
   * A value to send does not match its schema.
   * @retry no
   * @remedy Correct the field that the error names. Nothing was sent.
   */
  | "SchemaEncoding"
  /**
   * The schema that a message was written with cannot be loaded, or the consumer's schema cannot read it.
   * @retry no
   * @remedy Read `cause`. If the registry was unreachable, a later attempt of the message succeeds. Otherwise,
   * restore the version or update the consumer's schema.
   */
  | "SchemaUnavailable"
  /**
   * A call has exceeded its time limit: `sendTimeoutMs`, `operationTimeoutMs`, `handlerTimeoutMs` or that of
   * `receive`.
   * @retry yes
   * @remedy Read `cause`, which has the error of the connection, if any. A message whose send has timed out may still
   * have been stored, unless the error has `notStored: true`.
   */
  | "Timeout"
  /**
   * The TLS handshake has failed, or the server's certificate is not trusted.
   * @retry no
   * @remedy Pass the authority of the certificate in the option `tls`, and use a host name that the certificate
   * lists.
   */
  | "TlsFailed"
  /**
   * Brokers have redirected a request more than `maxLookupRedirects` times.
   * @retry sometimes
   * @remedy Wait while topics move. If it lasts, check the brokers' advertised addresses.
   */
  | "TooManyLookupRedirects"
  /**
   * A topic has more partitions, or a pattern matches more topics, than `maxPartitions`.
   * @retry no
   * @remedy Narrow the pattern, or raise the limit.
   */
  | "TooManyPartitions"
  /**
   * `commit` has aborted the transaction, because one of its sends or acknowledgements had failed.
   * @retry no
   * @remedy Read `cause`, and repeat the work in a new transaction.
   */
  | "TransactionHasFailedOperation"
  /**
   * The answer to a commit was lost, or its coordinator has moved meanwhile. The transaction may have committed, and the
   * cluster cannot tell afterwards.
   * @retry no
   * @remedy Repeat the work only if that is harmless: acknowledge the input in the transaction, or give the work an id that
   * consumers check. `cause` has the last error.
   */
  | "TransactionOutcomeUnknown"
  /**
   * This platform or this client lacks the feature, such as TCP in a browser.
   * @retry no
   * @remedy Use the alternative that the error names.
   */
  | "Unsupported";

/** The names of Pulsar's server errors. */
export type ServerErrorName =
  /**
   * The credentials are missing, wrong or expired, or the client could not obtain them.
   * @retry sometimes
   * @remedy Check `authentication`. For a token that expires, pass a function or a file.
   */
  | "AuthenticationError"
  /**
   * The client's role lacks a permission.
   * @retry no
   * @remedy Grant `produce` or `consume` on the namespace. Dead letters and `retryEnable` need both.
   */
  | "AuthorizationError"
  /**
   * A message was damaged on its way to the broker.
   * @retry yes
   * @remedy Send it again.
   */
  | "ChecksumError"
  /**
   * The sticky hash ranges of a consumer overlap those of another one.
   * @retry no
   * @remedy Give each consumer ranges of its own.
   */
  | "ConsumerAssignError"
  /**
   * The subscription has an Exclusive consumer, consumers of another type, or as many as the broker allows.
   * @retry no
   * @remedy Set `type` to the same Shared, Key_Shared or Failover in all consumers, or use another subscription.
   */
  | "ConsumerBusy"
  /**
   * The broker no longer knows the consumer, for example because its topic has moved.
   * @retry no
   * @remedy Repeat the call once the consumer has reconnected.
   */
  | "ConsumerNotFound"
  /**
   * The topic's compatibility strategy rejects the schema, or the topic requires one.
   * @retry no
   * @remedy Make added fields optional or give them a default, and keep the required fields and their types. For any
   * other change, use a new topic. `pulsewire schema get TOPIC` shows the topic's schema. In development, you can start
   * afresh: stop the topic's old consumers, and delete it with its messages by `pulsewire topics delete TOPIC --force`.
   */
  | "IncompatibleSchema"
  /**
   * The name of the topic is invalid.
   * @retry no
   * @remedy Write `orders` or `persistent://tenant/namespace/orders`.
   */
  | "InvalidTopicName"
  /**
   * The transaction has already ended or timed out.
   * @retry no
   * @remedy Start a new one. Raise its `timeoutMs` if the work takes longer.
   */
  | "InvalidTxnStatus"
  /**
   * The broker cannot use its metadata store.
   * @retry yes
   * @remedy Wait, and check the metadata store if it lasts.
   */
  | "MetadataError"
  /**
   * The broker does not allow the request, for example because a feature is turned off.
   * @retry no
   * @remedy Change the setting or the option that the error describes.
   */
  | "NotAllowedError"
  /**
   * The broker cannot write to its bookies, or read from them.
   * @retry yes
   * @remedy Wait, and check the bookies and their disks if it lasts.
   */
  | "PersistenceError"
  /**
   * The backlog quota is exceeded, and its policy makes producers wait.
   * @retry no
   * @remedy Let the slowest subscription catch up, delete it, or raise the quota. If no subscription is behind, the cause
   * is the cursor of deduplication, `pulsar.dedup`: raise the quota above 1,000 entries, or turn deduplication off.
   */
  | "ProducerBlockedQuotaExceededError"
  /**
   * The backlog quota is exceeded, and its policy rejects producers.
   * @retry no
   * @remedy Let the slowest subscription catch up, delete it, or raise the quota. If no subscription is behind, the cause
   * is the cursor of deduplication, `pulsar.dedup`: raise the quota above 1,000 entries, or turn deduplication off.
   */
  | "ProducerBlockedQuotaExceededException"
  /**
   * Another producer has this name or exclusive access, or the topic has as many producers as the broker allows.
   * @retry no
   * @remedy Give each process its own `producerName`, or omit it.
   */
  | "ProducerBusy"
  /**
   * Another producer has exclusive access to the topic.
   * @retry no
   * @remedy Stop sending. To take over later, use the access mode `WaitForExclusive`.
   */
  | "ProducerFenced"
  /**
   * The topic is being loaded or moved.
   * @retry yes
   * @remedy Wait. The client repeats the request until `operationTimeoutMs` has passed.
   */
  | "ServiceNotReady"
  /**
   * The subscription does not exist, and the broker does not create it.
   * @retry no
   * @remedy Check the name, or create it with `pulsewire admin topics create-subscription TOPIC --subscription NAME`.
   */
  | "SubscriptionNotFound"
  /**
   * The broker has too many pending lookups.
   * @retry yes
   * @remedy Open fewer producers and consumers at the same time.
   */
  | "TooManyRequests"
  /**
   * The topic or its namespace does not exist, and the broker does not create it.
   * @retry no
   * @remedy Check the name. Create what is missing with `pulsewire admin tenants create TENANT`,
   * `pulsewire admin namespaces create TENANT/NAMESPACE` and `pulsewire admin topics create TOPIC`. For a topic with a
   * `setup`, run `pulsewire apply`.
   */
  | "TopicNotFound"
  /**
   * The topic is terminated, and accepts no more messages.
   * @retry no
   * @remedy Send to another topic.
   */
  | "TopicTerminatedError"
  /**
   * Another transaction has acknowledged the same message, or the broker has taken the message back.
   * @retry no
   * @remedy Abort this transaction. The message returns unless the other one commits.
   */
  | "TransactionConflict"
  /**
   * The cluster has no transactions, or a coordinator is moving.
   * @retry sometimes
   * @remedy Set `transactionCoordinatorEnabled=true` on the brokers.
   */
  | "TransactionCoordinatorNotFound"
  /**
   * The coordinator does not know the transaction, usually because it has timed out.
   * @retry no
   * @remedy Repeat the work in a new transaction. Apache Pulsar can also give this answer to a commit that succeeds while
   * its coordinator is unloaded, so make the repetition harmless, as for `TransactionOutcomeUnknown`.
   */
  | "TransactionNotFound"
  /**
   * The broker or the application's code has failed for another reason.
   * @retry no
   * @remedy Read the message, `cause` and the broker's log.
   */
  | "UnknownError"
  /**
   * The broker does not support the request.
   * @retry no
   * @remedy Upgrade the broker, or do without the feature.
   */
  | "UnsupportedVersionError";
