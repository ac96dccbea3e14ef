/** An open file. Data is appended, and can be read at any offset. */
export interface DiskFile {
  /**
   * Size of the appended data. Directly after opening, the size also includes allocated space at the end of the file.
   */
  readonly sizeBytes: number;
  /**
   * Appends bytes. They are durable only after `sync`.
   * @param roomBytes Number of zeros to allocate after the appended bytes, if the disk has enough space. Later appends
   *   overwrite these zeros. Allocating space in advance makes syncing faster, because the file does not grow each
   *   time. Default: 0.
   */
  append(bytes: Uint8Array, roomBytes?: number): Promise<void>;
  /**
   * Appends bytes and resolves when they are durable. Bytes from earlier calls of `append` still need a `sync`. Can leave
   * zeros after the bytes even without `roomBytes`, which `truncate` removes.
   */
  appendDurably(bytes: Uint8Array, roomBytes?: number): Promise<void>;
  /** Reads up to `length` bytes. Returns fewer bytes if the file ends earlier. */
  read(offset: number, length: number): Promise<Uint8Array>;
  /** Makes the bytes of all completed appends durable. Another append can run meanwhile. */
  sync(): Promise<void>;
  /** Removes the bytes after `sizeBytes`. */
  truncate(sizeBytes: number): Promise<void>;
  /** Closes the file. */
  close(): Promise<void>;
}

/** A tree of files. Paths are relative and use `/`. */
export interface Disk {
  /** Opens a file. Creates the file and its folders if they do not exist. */
  open(path: string): Promise<DiskFile>;
  /** Renames a file, and replaces a file that has the new name. */
  rename(from: string, to: string): Promise<void>;
  /** Deletes a file if it exists. Close the file first, because its content can vanish. */
  remove(path: string): Promise<void>;
  /** Returns the sorted names in a folder, or an empty list if the folder does not exist. */
  list(path: string): Promise<string[]>;
  /** Makes creations, renames and removals in a folder durable. */
  syncFolder(path: string): Promise<void>;
  /** Returns how full the disk is. */
  usage(): Promise<{
    /** Bytes that are not available for new data. */
    usedBytes: number;
    /** The size of the disk. */
    totalBytes: number;
  }>;
}
