import { mergedOffloadPolicies, offloadTargetOf } from "../../broker/policies/offload-policies.ts";
import { topicOfLedger } from "../../broker/resources/names.ts";
import type { LedgerInfo } from "../../managed-ledger/index.ts";
import type { OffloadedObject } from "../../offload/ledger-offloader.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { existingNamespace } from "../targets/existing-namespace.ts";

/** `UNKNOWN` means that another cluster stored the object. */
type Status = "OK" | "NOT-FOUND" | "NOT-OFFLOADED" | "BAD-UUID" | "UNKNOWN";

/**
 * Returns the objects in tiered storage that belong to the topics of a namespace, in Pulsar's format, which is not valid
 * JSON. The status says whether a topic uses the object.
 */
export async function scanOffloadedLedgers(call: AdminCall): Promise<Response> {
  const { context, namespace } = call;
  const target = offloadTargetOf(context.settings, mergedOffloadPolicies(await existingNamespace(call), {}));
  if (target === undefined) throw new AdminError(412, `No offload driver is configured for namespace ${namespace}`);
  const ledgers = new LedgersByTopic(call);
  const objects: string[] = [];
  let [errors, unknown] = [0, 0];
  for await (const object of context.offloadedObjects(target)) {
    const ledgerName = object.metadata?.managedledgername ?? "";
    if (!ledgerName.startsWith(`${namespace}/`)) continue;
    const isOurs = object.metadata?.pulsarclustername === context.clusterName;
    const ledger = isOurs ? await ledgers.find(ledgerName, object) : undefined;
    const status = isOurs ? statusOf(object, ledger) : "UNKNOWN";
    if (status === "UNKNOWN") unknown++;
    else if (status !== "OK") errors++;
    objects.push(JSON.stringify(objectJson(object, ledgerName, ledger, status)));
  }
  const counts = `"total": ${objects.length},\n"errors": ${errors},\n"unknown": ${unknown}`;
  const text = `{objects:[\n${objects.join("")}]\n${counts}\n}`;
  return new Response(text, { headers: { "content-type": "application/json" } });
}

function statusOf({ uuid }: OffloadedObject, ledger: LedgerInfo | undefined): Status {
  if (ledger === undefined) return "NOT-FOUND";
  if (ledger.offload === undefined) return "NOT-OFFLOADED";
  return ledger.offload.uuid === uuid ? "OK" : "BAD-UUID";
}

function objectJson(
  object: OffloadedObject,
  managedLedgerName: string,
  ledger: LedgerInfo | undefined,
  status: Status,
): unknown {
  const { ledgerId, name, uri, uuid, metadata, sizeBytes, modifiedMs } = object;
  return {
    ledger: ledgerId,
    ...(ledger === undefined ? {} : { offloaded: ledger.offload?.complete === true, numEntries: ledger.entries }),
    size: sizeBytes,
    managedLedgerName,
    name,
    lastModified: modifiedMs,
    uri,
    uuid,
    userMetadata: metadata,
    status,
  };
}

/** Finds the ledgers of objects. Loads each topic only once. */
class LedgersByTopic {
  readonly #call: AdminCall;
  readonly #known = new Map<string, Promise<readonly LedgerInfo[]>>();

  constructor(call: AdminCall) {
    this.#call = call;
  }

  async find(ledgerName: string, { ledgerId }: OffloadedObject): Promise<LedgerInfo | undefined> {
    const ledgers = this.#known.getOrInsertComputed(ledgerName, () => this.#load(ledgerName));
    return (await ledgers).find((ledger) => ledger.ledgerId === ledgerId);
  }

  async #load(ledgerName: string): Promise<readonly LedgerInfo[]> {
    const topic = topicOfLedger(this.#call.namespace, ledgerName.split("/").slice(3).join("/"));
    return (await this.#call.context.topic(topic, false))?.ledger.ledgers ?? [];
  }
}
