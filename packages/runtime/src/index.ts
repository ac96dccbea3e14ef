export {
  type CallObserver,
  type ClientObserver,
  observed,
  type ReceiverObserver,
  type ReceiverState,
} from "./call-observer.ts";
export type { Clock, Timer, TimerOptions } from "./clock.ts";
export type { Codec, CompressionName } from "./codec.ts";
export { CodecUnavailableError } from "./compression/errors.ts";
export { lz4Compress, lz4Decompress } from "./compression/lz4-block.ts";
export { commonNameOf } from "./crypto/certificate.ts";
export type { Disk, DiskFile } from "./disk.ts";
export type { DataKey, Encryption } from "./encryption.ts";
export { Backoff, type BackoffOptions } from "./kit/backoff.ts";
export { fromAnyBase64 } from "./kit/base64.ts";
export { BoundedMap } from "./kit/bounded-map.ts";
export { escapeControls } from "./kit/escape-controls.ts";
export { FrameJoiner, type FrameOutput } from "./kit/frame-joiner.ts";
export { inCurrentZone, keepUnwrapped } from "./kit/frameworks.ts";
export { Heap } from "./kit/heap.ts";
export { isHex } from "./kit/hex.ts";
export { identityTest, isDate, isRegExp, isThenable, shareIdentity } from "./kit/identity.ts";
export { ignoreFailure } from "./kit/ignore-failure.ts";
export { isBytes } from "./kit/is-bytes.ts";
export { joined } from "./kit/joined.ts";
export { LogLimiter, type LogLine } from "./kit/log-limiter.ts";
export { HIDDEN, logText, withJoinedJson, withoutCredentials } from "./kit/log-text.ts";
export { ERRORS_ONLY, guardedLogger, type Logger, warnAloud } from "./kit/logger.ts";
export { looksSecret } from "./kit/looks-secret.ts";
export { hasFakeTimers, isFake, microtask } from "./kit/microtask.ts";
export { mockSockets } from "./kit/mocked-sockets.ts";
export { mockUrls } from "./kit/mocked-urls.ts";
export { nearestName } from "./kit/nearest-name.ts";
export { pause } from "./kit/pause.ts";
export { pemText } from "./kit/pem-text.ts";
export { randomUuid, randomUuids } from "./kit/random-uuid.ts";
export { Ring } from "./kit/ring.ts";
export { sameBytes, sameLongBytes } from "./kit/same-bytes.ts";
export { Serial } from "./kit/serial.ts";
export { sharedRuntime, shareRuntime } from "./kit/shared-runtimes.ts";
export { SlowTransfer } from "./kit/slow-transfer.ts";
export { soonTimer } from "./kit/soon-timer.ts";
export { TimeLimit } from "./kit/time-limit.ts";
export { Timeout } from "./kit/timeout.ts";
export { CloseCode, closeStatus, ViolationError } from "./kit/violation.ts";
export { PIECE_BYTES, takesPieces, writeInPieces } from "./kit/write-in-pieces.ts";
export { ManualClock, type ManualClockOptions } from "./memory/manual-clock.ts";
export { MemoryChannel } from "./memory/memory-channel.ts";
export { createMemoryDisk } from "./memory/memory-disk.ts";
export { createMemoryMessenger } from "./memory/memory-messenger.ts";
export { createMemoryNetwork, type MemoryNetwork } from "./memory/memory-network.ts";
export { createSeededRandom } from "./memory/seeded-random.ts";
export type { Messenger, NodeId } from "./messenger.ts";
export {
  type Address,
  type Channel,
  type ChannelSink,
  type CloseStatus,
  type ConnectOptions,
  deliverText,
  type FetchOptions,
  type HttpHandlers,
  type Listener,
  type ListenOptions,
  type Network,
  NetworkError,
  type NetworkErrorCode,
  type Transport,
  textUnsupported,
  type WebSocketAcceptor,
  type WebSocketAnswer,
  type WebSocketRefusal,
} from "./network.ts";
export type { Random } from "./random.ts";
export { type Credentials, isHeaderValue, refreshChallenge } from "./reach/credentials.ts";
export { HostRotation } from "./reach/host-rotation.ts";
export { ReachError } from "./reach/reach-error.ts";
export { redirectOf } from "./reach/redirects.ts";
export {
  dropsTls,
  hostAndPort,
  portOf,
  readServiceUrl,
  type ServiceHost,
  type ServiceUrl,
  unbracketed,
} from "./reach/service-url.ts";
export type {
  AckObserver,
  ClientRuntime,
  ContextStore,
  ObservedConsumer,
  ObservedPlace,
  Page,
  ServerRuntime,
  SpareBuffers,
  UnsettledMessage,
} from "./runtime.ts";
export type { ScratchFile } from "./scratch-file.ts";
export {
  type ClientTlsOptions,
  needsOpening,
  type RenewedTls,
  type ServerTlsOptions,
  type ServerTlsSettings,
  type TlsFileNames,
  type TlsIdentity,
  type TlsMaterial,
} from "./tls-options.ts";
export type { Traffic } from "./traffic.ts";
