/** Removes the oldest entry of a map that has more than `sizeMax`. */
export function trimMap<K>(map: Map<K, unknown>, sizeMax: number): void {
  if (map.size > sizeMax) map.delete(map.keys().next().value as K);
}
