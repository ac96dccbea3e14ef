/** The error of a call that `failed-call` has made fail. */
export class FailedCallError extends Error {
  override readonly name = "FailedCallError";
  readonly code = "ECONNRESET";
  /** Whether the process has made the call by itself, and not in a direct call from the test. */
  readonly isOfProcess: boolean;

  constructor(call: string, isOfProcess: boolean) {
    super(`${call} failed, because explore has ended its connection`);
    this.isOfProcess = isOfProcess;
  }
}

/** Returns an error and its causes. */
export function causesOf(error: unknown): object[] {
  const causes: object[] = [];
  for (let at = error; Object(at) === at && causes.length < 10; at = (at as Error).cause) causes.push(at as object);
  return causes;
}

export function failedCallOf(error: unknown): FailedCallError | undefined {
  return causesOf(error).find((cause) => cause instanceof FailedCallError);
}
