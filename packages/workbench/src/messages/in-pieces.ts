/** Number of characters in a piece. */
const PIECE_LENGTH = 16 * 1024;

/**
 * Applies a change of single characters to a text. A replacement keeps several objects for each match until it ends,
 * so a long text is changed in pieces.
 */
export function inPieces(text: string, change: (piece: string) => string): string {
  if (text.length <= PIECE_LENGTH) return change(text);
  const pieces: string[] = [];
  for (let at = 0; at < text.length; at += PIECE_LENGTH) pieces.push(change(text.slice(at, at + PIECE_LENGTH)));
  return pieces.join("");
}
