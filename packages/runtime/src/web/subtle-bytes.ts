/**
 * Changes only the type of an array, because the types of WebCrypto do not accept arrays that may use shared memory.
 */
export const plain = (bytes: Uint8Array): Uint8Array<ArrayBuffer> => bytes as Uint8Array<ArrayBuffer>;

/** Resolves with the bytes of an operation of WebCrypto. Rejects with the message `failure`. */
export async function result(work: Promise<ArrayBuffer>, failure: string): Promise<Uint8Array> {
  try {
    return new Uint8Array(await work);
  } catch (error) {
    // Throw an error with a message, because the errors of WebCrypto have none.
    throw new Error(failure, { cause: error });
  }
}
