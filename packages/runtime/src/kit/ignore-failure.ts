/** Handles a rejection that needs no reaction. A comment at each use gives the reason. */
export function ignoreFailure(): void {
  // Having a handler is enough to keep the rejection from ending the process.
}
