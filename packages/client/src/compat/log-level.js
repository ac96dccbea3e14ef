// Programs need the type of a real enum, which Node cannot run as TypeScript. So `log-level.d.ts` declares this object.
const NAMES = ["DEBUG", "INFO", "WARN", "ERROR"];

export const LogLevel = { ...NAMES, DEBUG: 0, INFO: 1, WARN: 2, ERROR: 3, toString: (level) => NAMES[level] ?? "" };
