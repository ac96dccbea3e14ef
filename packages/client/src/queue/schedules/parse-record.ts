/** The latest time that a `Date` can have. */
const TIME_MAX = 8.64e15;

/** Returns the object in a record, or `undefined` if the record is missing, is no JSON, or lacks one of its times. */
export function parseRecord<T>(value: string | undefined, times: readonly (keyof T)[]): T | undefined {
  if (value === undefined) return undefined;
  try {
    const record = JSON.parse(value) as T;
    return times.every((name) => isTime(record[name])) ? record : undefined;
  } catch {
    return undefined;
  }
}

function isTime(value: unknown): boolean {
  return typeof value === "number" && value >= 0 && value <= TIME_MAX;
}
