import type { ReactNode } from "react";
import { problemOf } from "../cluster/access/problem.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { Notice } from "../ui/notice.tsx";

const CHECK_MS = 5000;

/** Shows why the cluster cannot store messages. Shows nothing if it can, or if the user may not ask. */
export function HealthNotice(): ReactNode {
  const { data: reason } = useAnswer(
    ["health"],
    ({ admin }, signal) =>
      admin.brokers.healthCheck({ signal }).then(
        () => null,
        (error: { status?: number }) => (error.status === 500 ? problemOf(error).message : null),
      ),
    { everyMs: CHECK_MS },
  );
  if (!reason) return null;
  return (
    <Notice title="The health check fails" tone="warn">
      <p>{reason}</p>
    </Notice>
  );
}
