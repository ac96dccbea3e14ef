import {
  type Channel,
  type Clock,
  type HttpHandlers,
  isThenable,
  type Messenger,
  type Network,
  type NodeId,
  type ServerRuntime,
  type Timer,
  type TimerOptions,
  type WebSocketAnswer,
} from "@pulsewire/runtime";
import type { FaultLinks } from "./fault-links.ts";
import type { NodeGate } from "./node-gate.ts";

/**
 * Returns a runtime for one process of a node. Timers, messages and connections wait while the node is paused, and are
 * dropped once the process has been killed.
 */
export function gatedRuntime(runtime: ServerRuntime, gate: NodeGate, links: FaultLinks): ServerRuntime {
  return {
    ...runtime,
    clock: gatedClock(runtime.clock, gate),
    messenger: gatedMessenger(runtime.messenger, gatedClock(runtime.clock, links.delays), gate, links),
    network: gatedNetwork(runtime.network, gate),
  };
}

export function gatedClock(clock: Clock, gate: NodeGate): Clock {
  return {
    now: () => clock.now(),
    monotonicMs: () => clock.monotonicMs(),
    setTimer: (delayMs, callback, options) => gatedTimer(clock, gate, delayMs, callback, options),
    setTicker: (periodMs, callback, options) => gatedTicker(clock, gate, periodMs, callback, options),
    soon: (callback) => clock.soon(() => gate.pass(callback)),
  };
}

/** Sets a timer. If the timer expires during a pause, it fires when the node resumes, unless it is cancelled before. */
function gatedTimer(
  clock: Clock,
  gate: NodeGate,
  delayMs: number,
  callback: () => void,
  options: TimerOptions | undefined,
): Timer {
  let cancelled = false;
  const due = (): void => {
    if (!cancelled) callback();
  };
  const expire = (): void => {
    gate.disown(held);
    gate.pass(due);
  };
  const timer = clock.setTimer(delayMs, expire, options);
  const held = heldTimer(gate, timer);
  return {
    cancel: () => {
      cancelled = true;
      gate.disown(held);
      timer.cancel();
    },
  };
}

/** Cancels a timer when the process is killed. Otherwise a pending timer would keep the whole process in memory. */
function heldTimer(gate: NodeGate, timer: Timer): Disposable {
  const held = { [Symbol.dispose]: () => timer.cancel() };
  if (gate.dead) timer.cancel();
  else gate.own(held);
  return held;
}

/** Sets a ticker. All ticks that are due during a pause are merged into a single tick. */
function gatedTicker(
  clock: Clock,
  gate: NodeGate,
  periodMs: number,
  callback: () => void,
  options: TimerOptions | undefined,
): Timer {
  let [cancelled, waiting] = [false, false];
  const due = (): void => {
    waiting = false;
    if (!cancelled) callback();
  };
  const tick = (): void => {
    if (waiting) return;
    waiting = true;
    gate.pass(due);
  };
  const ticker = clock.setTicker(periodMs, tick, options);
  const held = heldTimer(gate, ticker);
  return {
    cancel: () => {
      cancelled = true;
      gate.disown(held);
      ticker.cancel();
    },
  };
}

function gatedMessenger(messenger: Messenger, clock: Clock, gate: NodeGate, links: FaultLinks): Messenger {
  return {
    attach: (node, receive) => {
      const attached = messenger.attach(node, (from, message) => {
        if (gate.open) receive(from, message);
        else gate.pass(() => receive(from, message));
      });
      gate.own(attached);
      return {
        [Symbol.dispose]: () => {
          gate.disown(attached);
          attached[Symbol.dispose]();
        },
      };
    },
    send: (from, to, message) => {
      if (gate.open && links.clear) messenger.send(from, to, message);
      else gate.pass(() => carry(messenger, clock, links, from, to, message));
    },
  };
}

function carry(
  messenger: Messenger,
  clock: Clock,
  links: FaultLinks,
  from: NodeId,
  to: NodeId,
  message: unknown,
): void {
  if (links.isBlocked(from, to)) return;
  const delayMs = links.extraDelayMs(from, to);
  if (delayMs === 0) messenger.send(from, to, message);
  else clock.setTimer(delayMs, () => messenger.send(from, to, message));
}

function gatedNetwork(network: Network, gate: NodeGate): Network {
  const taking = (onChannel: (channel: Channel) => void) => (channel: Channel) => {
    if (gate.dead) channel.destroy();
    else gate.pass(() => onChannel(channel));
  };
  return {
    fetch: (request, options) => network.fetch(request, options),
    connect: (address, options) => network.connect(address, options),
    listen: (options, onChannel) => network.listen(options, taking(onChannel)),
    listenHttp: (options, handlers) => network.listenHttp(options, gatedHandlers(handlers, gate, taking)),
  };
}

function gatedHandlers(
  handlers: HttpHandlers,
  gate: NodeGate,
  taking: (onChannel: (channel: Channel) => void) => (channel: Channel) => void,
): HttpHandlers {
  const answering: HttpHandlers["fetch"] = async (...request) => {
    if (!gate.open) await gate.passed();
    return handlers.fetch(...request);
  };
  const { upgrade } = handlers;
  if (upgrade === undefined) return { fetch: answering };
  const gated = (answer: WebSocketAnswer): WebSocketAnswer =>
    answer === undefined || "refusal" in answer
      ? answer
      : { ...answer, accept: taking((channel) => answer.accept(channel)) };
  return {
    fetch: answering,
    upgrade: (...request) => {
      const answer = upgrade(...request);
      return isThenable(answer) ? answer.then(gated) : gated(answer);
    },
  };
}
