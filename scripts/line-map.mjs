import { decode, encode } from "@jridgewell/sourcemap-codec";

/**
 * Reduces a source map to what stack traces need: the lines of the files that `isWanted` selects. Without columns, the
 * names of variables and libraries, the map has a fifth of the size.
 */
export function lineMap(map, isWanted) {
  const sources = map.sources.filter(isWanted);
  const indexes = map.sources.map((source) => sources.indexOf(source));
  const lines = decode(map.mappings).map((segments) => {
    let last = "";
    return segments.flatMap(([column, source, line]) => {
      const index = source === undefined ? -1 : indexes[source];
      const place = `${index}:${line}`;
      if (place === last || (index < 0 && last === "")) return [];
      last = place;
      return [index < 0 ? [column] : [column, index, line, 0]];
    });
  });
  return { version: 3, sources, names: [], mappings: encode(lines) };
}
