// What the broker and the gateway tell a client that breaks the protocol. A reason must fit into 123 bytes.

import { COMMAND_NAMES, type ProtocolError, type ProtocolErrorCode } from "@pulsewire/protocol";
import { CloseCode, ViolationError } from "@pulsewire/runtime";

const REMEDIES: Readonly<Partial<Record<ProtocolErrorCode, string>>> = {
  FrameTooLarge: "send less, or fix totalSize, a big-endian uint32",
  InvalidFrame: "send totalSize and commandSize as big-endian uint32, then the command",
  UnknownCommand: "set type and the field of BaseCommand with the same number",
};

/** Returns the violation for bytes that cannot be decoded. */
export function invalidBytes(cause: ProtocolError): ViolationError {
  const code = cause.code === "FrameTooLarge" ? CloseCode.TooLarge : CloseCode.ProtocolError;
  const detail = cause.message.slice(`${cause.code}: `.length);
  return new ViolationError(code, `${detail}; ${REMEDIES[cause.code] ?? "encode it as PulsarApi.proto defines it"}`, {
    cause,
  });
}

export function textMessage(): ViolationError {
  const reason = "this WebSocket takes binary frames of Pulsar's protocol, not text; the JSON API is at /ws/v2";
  return new ViolationError(CloseCode.UnsupportedData, reason);
}

export function incompleteFrame(): ViolationError {
  const reason = "a frame is incomplete; totalSize must count exactly the bytes after itself";
  return new ViolationError(CloseCode.ProtocolError, reason);
}

/** Returns the violation of a client whose frames are valid, but which is silent or does what it may not do. */
export function againstPolicy(reason: string): ViolationError {
  return new ViolationError(CloseCode.PolicyViolation, reason);
}

export function beforeConnect(type: number): ViolationError {
  return wrongCommand(type, "before the handshake; send CONNECT first, and wait for CONNECTED");
}

export function secondConnect(): ViolationError {
  return new ViolationError(CloseCode.ProtocolError, "the client sent CONNECT twice; send it once on each connection");
}

export function notForBrokers(type: number): ViolationError {
  return wrongCommand(type, "to a broker; only brokers send this command");
}

export function unknownProducer(producerId: number): ViolationError {
  const reason = `SEND names the unknown producer ${producerId}; send PRODUCER first, and wait for PRODUCER_SUCCESS`;
  return new ViolationError(CloseCode.ProtocolError, reason);
}

export function missingEntry(): ViolationError {
  const reason = "SEND has no message; add metadataSize, MessageMetadata and the payload after the command";
  return new ViolationError(CloseCode.ProtocolError, reason);
}

export function wrongCommand(type: number, detail: string): ViolationError {
  return new ViolationError(CloseCode.ProtocolError, `the client sent ${commandName(type)} ${detail}`);
}

export function commandName(type: number): string {
  return COMMAND_NAMES[type] ?? `command ${type}`;
}
