interface AdvanceOptions {
    timeoutMs?: number | undefined;
}
export type { AdvanceOptions as A };
