/** Thrown for invalid input from the user, such as an argument or a file. The message explains the correct use. */
export class UsageError extends Error {}
