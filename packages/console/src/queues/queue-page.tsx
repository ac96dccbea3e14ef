import { useParams } from "@tanstack/react-router";
import type { ReactNode } from "react";

export function QueuePage(): ReactNode {
  const { name } = useParams({ strict: false }) as Record<string, string>;
  return <h1>{name}</h1>;
}
