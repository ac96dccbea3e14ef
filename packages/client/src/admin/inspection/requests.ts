/** What all users of the admin API need: missing resources, missing rights, and several requests at a time. */
import type { AdminError } from "../http/admin-error.ts";

const REQUESTS_AT_ONCE = 10;

function answerIn(error: unknown): Partial<Pick<AdminError, "status" | "code" | "reason">> {
  return error ?? {};
}

/** Returns whether the cluster has answered that a resource does not exist. */
export function isMissing(error: unknown): boolean {
  return answerIn(error).status === 404;
}

/** Returns whether the role lacks a right. The status does not tell, because Pulsar also uses 401 for that. */
export function isDenied(error: unknown): boolean {
  return answerIn(error).code === "AuthorizationError";
}

/** Resolves with `undefined` if a resource does not exist. */
export function ifExists<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) => (isMissing(error) ? undefined : Promise.reject(error)));
}

/** Resolves with `undefined` if the role lacks the right for a request. */
export function ifAllowed<T>(request: Promise<T>): Promise<T | undefined> {
  return request.catch((error: unknown) => (isDenied(error) ? undefined : Promise.reject(error)));
}

/** Resolves with whether a resource exists, even if it has no content. */
export async function exists(request: Promise<unknown>): Promise<boolean> {
  return (await ifExists(request.then(() => true))) === true;
}

/** Waits for a request that creates a resource. Has no effect if the resource exists. */
export async function created(request: Promise<void>): Promise<void> {
  try {
    await request;
  } catch (error) {
    // Pulsar has the same status for other reasons, such as a limit of subscriptions.
    const { status, reason = "" } = answerIn(error);
    if (status !== 409 || !/already/i.test(reason)) throw error;
  }
}

/**
 * Works on several items at a time, and resolves with the results in the order of the items. After a failure, it starts
 * no more work, and rejects when the running work has ended.
 */
export async function each<T, R>(
  items: Iterable<T>,
  work: (item: T) => Promise<R>,
  atOnce: number = REQUESTS_AT_ONCE,
): Promise<R[]> {
  const rest = [...items].entries();
  const results: R[] = [];
  const failures: unknown[] = [];
  const worker = async (): Promise<void> => {
    try {
      for (const [index, item] of rest) if (failures.length === 0) results[index] = await work(item);
    } catch (error) {
      failures.push(error);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
  if (failures.length > 0) throw failures[0];
  return results;
}
