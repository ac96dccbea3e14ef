/** A temporary file. The file is deleted when it is closed or when the process ends, even after `kill -9`. */
export interface ScratchFile {
  /** Appends bytes and returns their offset. Rejects with the system error, for example if the disk is full. */
  append(bytes: Uint8Array): Promise<number>;
  /** Reads up to `length` bytes. Returns fewer bytes if the file ends earlier. */
  read(offset: number, length: number): Promise<Uint8Array>;
  /** Closes and deletes the file. */
  close(): Promise<void>;
}
