import { type Clock, ignoreFailure, type Timer } from "@pulsewire/runtime";

/** An attempt that can be stuck although another one would succeed. */
export interface Hedge<T> {
  /** Returns the time in ms until the next attempt. */
  delayMs(): number;
  /** Starts another attempt, or returns `undefined` to skip this turn. */
  again(): Promise<T> | undefined;
}

/**
 * Starts further attempts while the first one is pending, and resolves with the earliest result. Rejects only if the first
 * attempt does, so a slow peer keeps its whole time limit.
 */
export function hedged<T>(clock: Clock, first: Promise<T>, hedge: Hedge<T>): Promise<T> {
  return new Promise<T>((resolve, reject) => {
    let timer: Timer;
    const succeed = (result: T): void => {
      timer.cancel();
      resolve(result);
    };
    const wait = (): void => {
      const next = (): void => {
        wait();
        // The first attempt decides whether the caller fails.
        hedge.again()?.then(succeed, ignoreFailure);
      };
      timer = clock.setTimer(hedge.delayMs(), next, { recurring: true });
    };
    wait();
    first.then(succeed, (error: unknown) => {
      timer.cancel();
      reject(error);
    });
  });
}
