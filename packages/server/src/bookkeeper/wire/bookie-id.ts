const FIRST_PORT = 3181;

/**
 * Returns a bookie's node name. The name has the form `host:port` as in Pulsar, but the bookie does not listen on that
 * port.
 */
export function bookieNodeId(place: number): string {
  return `127.0.0.1:${FIRST_PORT + place}`;
}

export function placeOfBookie(id: string): number {
  return Number(id.split(":")[1]) - FIRST_PORT;
}
