/** The attributes of a stored value. */
export interface MetadataStat {
  /** Version of the value: 0 when the key is created, and incremented by each put. */
  version: number;
  /** When the key was created, in ms since 1970. */
  createdMs: number;
  /** When the key was last written, in ms since 1970. */
  modifiedMs: number;
  /** Whether the key is deleted when its session ends. */
  ephemeral: boolean;
}

/** A stored value with its attributes. */
export interface MetadataValue {
  /** The stored bytes. */
  value: Uint8Array;
  /** The attributes. */
  stat: MetadataStat;
}

/** Options of `put`. */
export interface PutOptions {
  /**
   * Writes the value only if the key has this version (compare-and-set). -1 means that the key must not exist. Default:
   * any version.
   */
  expectedVersion?: number;
  /** Whether to delete the key when this session ends. Default: false. */
  ephemeral?: boolean;
  /** Whether to append an increasing number to the key, so that each put creates a new key. Default: false. */
  sequential?: boolean;
}

/** A key of a transaction. The key must have this version, where -1 means that it does not exist. */
export interface KeyWrite {
  /** The key. */
  readonly key: string;
  /** The new value. */
  readonly value: Uint8Array;
  /** The version that the key must have. */
  readonly expectedVersion: number;
}

/** The reason for a `MetadataError`. `Corrupt` is used only when a store is opened. */
export type MetadataErrorCode = "BadVersion" | "NotFound" | "SessionExpired" | "Unavailable" | "Corrupt";

/** Thrown when an operation of the metadata store fails. */
export class MetadataError extends Error {
  /** The reason for the error. The message starts with this code. */
  readonly code: MetadataErrorCode;
  /** The message without the code. */
  readonly detail: string;
  /** Creates an error with the message `code: detail`. */
  constructor(code: MetadataErrorCode, detail: string, options?: ErrorOptions) {
    super(`${code}: ${detail}`, options);
    this.name = "MetadataError";
    this.code = code;
    this.detail = detail;
  }
}

/** A change of a key. */
export interface MetadataEvent {
  /** What has changed. */
  type: "created" | "modified" | "deleted" | "childrenChanged";
  /** The changed key. */
  key: string;
}

/**
 * A session with the metadata store, which is a tree of versioned keys such as `/a/b/c`. Ephemeral keys belong to a
 * session and are deleted when the session expires or closes. All methods reject with a `MetadataError`.
 */
export interface MetadataStore {
  /** Identifies the session. */
  readonly sessionId: number;
  /** Returns the value of a key, or `undefined` if the key does not exist. */
  get(key: string): Promise<MetadataValue | undefined>;
  /** Returns whether a key exists. */
  exists(key: string): Promise<boolean>;
  /**
   * Writes a value. Returns the new attributes and the key. With the option `sequential`, the returned key ends in a
   * number. Rejects with `BadVersion` if the key does not have the expected version.
   */
  put(
    key: string,
    value: Uint8Array,
    options?: PutOptions,
  ): Promise<{
    /** The key that was written. */
    key: string;
    /** The new attributes. */
    stat: MetadataStat;
  }>;
  /**
   * Writes several keys in one transaction, which increments the version of each. Rejects with `BadVersion` if one of
   * them does not have its expected version. In that case, no key changes.
   */
  putAll(writes: readonly KeyWrite[]): Promise<void>;
  /**
   * Deletes a key. Rejects with `NotFound` if the key does not exist, and with `BadVersion` if it does not have the
   * expected version.
   */
  delete(key: string, expectedVersion?: number): Promise<void>;
  /** Returns the sorted names directly below a key. */
  children(key: string): Promise<string[]>;
  /**
   * Returns the next number of a sequence. Each key has its own sequence, which starts at 0 and never repeats a number.
   */
  nextSequence(key: string): Promise<number>;
  /** Calls the listener after each change of a key with this prefix. Changes of one key are reported in order. */
  watch(prefix: string, listener: (event: MetadataEvent) => void): Disposable;
  /** Calls the listener once when the session expires. */
  onSessionExpired(listener: () => void): Disposable;
  /** Ends the session and deletes its ephemeral keys. */
  close(): Promise<void>;
}
