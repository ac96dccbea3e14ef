import { PulsarError } from "./errors.ts";
import { asOutage, outageOf } from "./outage.ts";

/**
 * The number of calls that get their own copy of an error. A disconnected producer can reject thousands of messages at
 * once, and each stack trace takes some microseconds.
 */
const COPIES_MAX = 100;

const copies = new WeakMap<PulsarError, number>();

/**
 * Returns a copy of an error with a stack trace from here. An error of the network is created when a frame arrives, so
 * its own stack trace does not contain the call that failed. In a handler of a rejected promise, V8 continues the stack
 * trace with the functions that await the promise. Successful calls therefore cost nothing.
 */
export function forCaller(error: unknown): unknown {
  if (!(error instanceof PulsarError)) return error;
  const count = copies.get(error) ?? 0;
  if (count >= COPIES_MAX) return error;
  copies.set(error, count + 1);
  // As the options of the copy, the error passes on its `cause`, if it has one.
  return asCopyOf(error, new Error(error.message, error));
}

/** Gives `copy` the class and the fields of an error. The caller creates it, because a stack trace has only ten frames. */
export function asCopyOf(error: PulsarError, copy: Error): PulsarError {
  const outage = outageOf(error, true);
  if (outage !== undefined) asOutage(copy, outage);
  return Object.assign(Object.setPrototypeOf(copy, Object.getPrototypeOf(error)), error);
}

/** Handles a rejection: throws the error with the stack trace of the caller. */
export function throwForCaller(error: unknown): never {
  throw forCaller(error);
}

/**
 * Rejects with the stack trace of the caller. Resolve the promise of the caller with the result, because V8 only knows
 * who awaits a promise after a step.
 */
export async function failure(error: PulsarError): Promise<never> {
  await undefined;
  await undefined;
  throw forCaller(error);
}

/** Resolves like a promise, and rejects with the stack trace of the caller. */
export async function forCallerOf<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw forCaller(error);
  }
}
