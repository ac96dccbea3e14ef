import { KEEPING_SUBSCRIPTION } from "@pulsewire/protocol/letters";
import { each, ifExists } from "@pulsewire/workbench/admin/requests";
import { RETURNED } from "@pulsewire/workbench/topics/own-subscriptions";
import type { OpenCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shownTopic } from "../terminal/shown-topic.ts";

/**
 * Returns lines that say how to free the storage of returned letters, if these topics or partitions still keep some.
 * The advice loses no open letter, because the subscription `RETURNED` keeps those.
 */
export async function keptLettersAdvice({ admin, target }: OpenCluster, names: readonly string[]): Promise<string[]> {
  const commandsFor = async (name: string): Promise<string[]> => {
    const stats = await ifExists(admin.topics.stats(name));
    const { [KEEPING_SUBSCRIPTION]: kept, [RETURNED]: open } = stats?.subscriptions ?? {};
    if (kept === undefined || open === undefined || kept.msgBacklog <= open.msgBacklog) return [];
    const options = { subscription: KEEPING_SUBSCRIPTION };
    return [`  ${printedCommand(target, "admin topics clear-backlog", [shownTopic(name)], options)}`];
  };
  const commands = (await each(names, commandsFor)).flat();
  if (commands.length === 0) return [];
  return [
    `The subscription ${KEEPING_SUBSCRIPTION} still stores returned or dismissed letters, which count against a backlog quota. This frees them, and keeps the open ones:`,
    ...commands,
  ];
}
