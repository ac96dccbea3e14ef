/** Whether the suite runs at full size: `npx vitest run test/failures/hostile --mode full`. */
export const isFull: boolean = (import.meta as { env?: { MODE?: string } }).env?.MODE === "full";
