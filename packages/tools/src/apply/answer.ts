import type { AdminError } from "@pulsewire/client/admin";

/** Returns what the cluster has answered. The errors of the registry have the same fields, also as the cause of another. */
export function answerIn(error: unknown): Partial<Pick<AdminError, "code" | "status" | "reason" | "topic">> {
  return [error, (error as Error).cause].find((own) => "status" in Object(own)) ?? {};
}
