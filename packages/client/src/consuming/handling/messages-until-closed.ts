import { AlreadyClosedError } from "../../errors.ts";

/**
 * Calls `next` repeatedly and yields its results. Ends when `next` rejects because the consumer or reader is closed.
 * `processing` is called when the application starts and ends the processing of a message.
 */
export async function* messagesUntilClosed<T>(
  next: () => Promise<T>,
  processing?: (isBusy: boolean) => void,
): AsyncGenerator<T, void, undefined> {
  for (;;) {
    let message: T;
    try {
      message = await next();
    } catch (error) {
      if (error instanceof AlreadyClosedError) return;
      throw error;
    }
    processing?.(true);
    try {
      yield message;
    } finally {
      processing?.(false);
    }
  }
}
