export { type BatchedMessage, decodeBatch, decodeBatchedMetadata, encodeBatch, encodeBatchedHead } from "./batch.ts";
export {
  parseBrokerEntryMetadata,
  withBrokerEntryMetadata,
  withoutBrokerEntryMetadata,
} from "./broker-entry-metadata.ts";
export { boostHash, cppStringHash } from "./cpp-hashes.ts";
export { crc32c } from "./crc32c.ts";
export { decodeName, encodeName } from "./encoded-name.ts";
export { type ParsedEntry, parseEntry, parseMetadata, verifyChecksum } from "./entry.ts";
export { asciiKeyOf } from "./entry-key.ts";
export {
  createBrokerFrameDecoder,
  createFrameDecoder,
  type FrameDecoder,
  type FrameDecoderOptions,
  type FrameSink,
} from "./frame-decoder.ts";
export {
  encodeClientFrame,
  encodeEntry,
  encodeEntryHead,
  encodeFrame,
  encodeMessageFrame,
  MAGIC_BROKER_ENTRY_METADATA,
  MAGIC_CHECKSUM,
} from "./frame-encoder.ts";
export { FrameWriter, MessageFrameWriter } from "./frame-writer.ts";
export { javaStringHash, murmur3, murmur3Hash } from "./hash.ts";
export { joinLengthPrefixed, splitLengthPrefixed } from "./length-prefixed.ts";
export { FRAME_PADDING, isBatchSize, MAX_MESSAGE_SIZE_DEFAULT, PROTOCOL_VERSION } from "./limits.ts";
export { decodeMarker, encodeMarker, type Marker, type MarkerPosition, SOURCE_POSITION } from "./markers.ts";
export { compareMessageIds, deserializeMessageId, EARLIEST, LATEST, serializeMessageId } from "./message-id.ts";
export * from "./messages.ts";
export { PartialFrame } from "./partial-frame.ts";
export { listOf, readInt64, writeInt64 } from "./protobuf-runtime.ts";
export { Reader as ProtobufReader, Writer as ProtobufWriter } from "./protobufjs.ts";
export { ProtocolError, type ProtocolErrorCode } from "./protocol-error.ts";
export {
  COMPACTED_PROGRESS,
  COMPACTION_CURSOR,
  isSystemTopic,
  isTransactionLog,
  REPLICATOR_PREFIX,
  replicatorCursorName,
} from "./reserved-names.ts";
export { segmentHashText, segmentName } from "./segment-name.ts";
export { SERVER_ERRORS, type ServerErrorInfo, serverErrorName } from "./server-error.ts";
export { PENDING_ACK_SUFFIX, partitionIndexOf, type TopicDomain, TopicName, withoutPartition } from "./topic-name.ts";
export {
  acceptedPart,
  canAskWithoutCreating,
  decodeOffer,
  EARLY_REQUEST_IDS,
  type EarlyRequest,
  EarlyRequests,
  type ExtensionOffer,
  encodeAcceptance,
  encodeOffer,
  hasExtensionMark,
  OFFERED_NAME_LENGTH_MAX,
  OFFERED_TOPICS_MAX,
} from "./websocket-extension.ts";
