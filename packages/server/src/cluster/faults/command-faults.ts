import {
  COMMAND_NAMES,
  type Command,
  type CommandSend,
  CommandType,
  ServerError,
  TopicName,
} from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { CommandInterceptor, InterceptedConnection } from "../../broker/connection/command-interceptor.ts";
import { checkNames } from "../../check-names.ts";
import type {
  CommandFault,
  CommandFaults,
  CommandFilter,
  CommandName,
  HeldCommands,
  ServerErrorName,
} from "./contracts.ts";
import { checkedTopic, checkText, checkWhole } from "./fault-arguments.ts";
import { checkDelay } from "./metadata-faults.ts";

type Rule = (connection: InterceptedConnection, command: Command, go: () => void) => boolean;

interface Entry {
  type: CommandType;
  topic: string | undefined;
  left: number;
  hits: number;
  keep: Rule;
}

/** Drops, delays, reorders and holds commands between clients and brokers. */
export class CommandFaultControl implements CommandFaults, CommandInterceptor {
  readonly #clock: Clock;
  readonly #entries = new Set<Entry>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get active(): boolean {
    return this.#entries.size > 0;
  }

  incoming(connection: InterceptedConnection, command: Command, serve: () => void): boolean {
    return this.#keep(connection, command, serve);
  }

  outgoing(connection: InterceptedConnection, command: Command, send: () => void): boolean {
    return this.#keep(connection, command, send);
  }

  drop(name: CommandName, filter: CommandFilter = {}): CommandFault {
    return this.#add(name, filter, () => true);
  }

  delay(name: CommandName, delayMs: number, filter: CommandFilter = {}): CommandFault {
    checkDelay(delayMs);
    return this.#add(name, filter, (_connection, _command, go) => {
      this.#clock.setTimer(delayMs, go);
      return true;
    });
  }

  reorder(name: CommandName, count: number, filter: Omit<CommandFilter, "count"> = {}): CommandFault {
    checkWhole("count", count, 2);
    checkNames("reorder", filter, ["topic"]);
    const held: (() => void)[] = [];
    const release = (): void => {
      for (const go of held.splice(0).reverse()) go();
    };
    const rule = this.#add(name, { ...filter, count }, (_connection, _command, go) => {
      held.push(go);
      if (held.length === count) release();
      return true;
    });
    return endingWith(rule, release);
  }

  hold(name: CommandName, filter: CommandFilter = {}): HeldCommands {
    const held: (() => void)[] = [];
    const waiting: { count: number; resolve: () => void }[] = [];
    let arrived = 0;
    const rule = this.#add(name, filter, (_connection, _command, go) => {
      held.push(go);
      arrived++;
      for (const waiter of waiting) if (arrived >= waiter.count) waiter.resolve();
      return true;
    });
    const release = (): void => {
      rule[Symbol.dispose]();
      for (const go of held.splice(0)) go();
    };
    return {
      get hits() {
        return rule.hits;
      },
      get held() {
        return held.length;
      },
      arrived: (count = 1) => {
        checkWhole("count", count, 1);
        return arrived >= count ? Promise.resolve() : new Promise((resolve) => waiting.push({ count, resolve }));
      },
      release,
      [Symbol.dispose]: release,
    };
  }

  failSend(error: ServerErrorName, message: string, filter: CommandFilter): CommandFault {
    const code = ServerError[error];
    if (typeof code !== "number") {
      throw new TypeError(
        `error ${String(error)} does not exist; the errors are ${Object.keys(ServerError).join(", ")}`,
      );
    }
    checkText("message", message);
    return this.#add("SEND", filter, (connection, command) => {
      const { producerId, sequenceId } = command.body as CommandSend;
      connection.send({ type: CommandType.SEND_ERROR, body: { producerId, sequenceId, error: code, message } });
      // After other errors, clients send this message again. Later ones must not be stored before it.
      if (code !== ServerError.NotAllowedError && code !== ServerError.ChecksumError)
        connection.dropProducer(producerId);
      return true;
    });
  }

  #add(name: CommandName, filter: CommandFilter, keep: Rule): CommandFault {
    checkNames(`a fault of ${String(name)}`, filter, ["topic", "count"]);
    const { topic, count = Number.POSITIVE_INFINITY } = filter;
    const type = CommandType[name];
    if (typeof type !== "number") {
      throw new TypeError(
        `command ${String(name)} does not exist; the commands are ${Object.values(COMMAND_NAMES).join(", ")}`,
      );
    }
    if (count !== Number.POSITIVE_INFINITY) checkWhole("count", count, 1);
    const entry: Entry = {
      type,
      topic: topic === undefined ? undefined : checkedTopic(topic),
      left: count,
      hits: 0,
      keep,
    };
    this.#entries.add(entry);
    return {
      get hits() {
        return entry.hits;
      },
      [Symbol.dispose]: () => void this.#entries.delete(entry),
    };
  }

  #keep(connection: InterceptedConnection, command: Command, go: () => void): boolean {
    for (const entry of this.#entries) {
      if (entry.type !== command.type) continue;
      if (entry.topic !== undefined && entry.topic !== topicOf(connection, command)) continue;
      entry.left--;
      entry.hits++;
      if (entry.left <= 0) this.#entries.delete(entry);
      return entry.keep(connection, command, go);
    }
    return false;
  }
}

/** Returns a fault that also calls `end` when it is disposed. */
function endingWith(fault: CommandFault, end: () => void): CommandFault {
  return {
    get hits() {
      return fault.hits;
    },
    [Symbol.dispose]: () => {
      fault[Symbol.dispose]();
      end();
    },
  };
}

/** Returns the topic of a command: its `topic` field, or the topic of its producer or consumer. */
function topicOf(connection: InterceptedConnection, { body }: Command): string | undefined {
  const { topic, producerId, consumerId } = body as { topic?: string; producerId?: number; consumerId?: number };
  if (typeof topic === "string") return fullName(topic);
  if (producerId !== undefined) return connection.producers.get(producerId)?.topic.name.toString();
  if (consumerId !== undefined) return connection.consumers.get(consumerId)?.topic.name.toString();
  return undefined;
}

function fullName(topic: string): string {
  return TopicName.parse(topic).toString();
}
