import {
  type FactoryProvider,
  Logger,
  Module,
  type OnModuleDestroy,
  type OnModuleInit,
  type Type,
} from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import type { PulsarStatus } from "./connection.ts";
import { unsupportedNest } from "./handler-errors.ts";
import { ServerPulsar } from "./server-pulsar.ts";

/**
 * Import it in the root module of an application with a `ServerPulsar`. It drains the handlers before Nest destroys any
 * provider, and warns if they start before the providers are initialized.
 *
 * Before Nest 11.1.4, it finds the server only among the providers: add `{ provide: ServerPulsar, useValue: server }`.
 */
export class PulsarModule {}

class PulsarDrainModule {}

/**
 * Returns a provider that closes the servers of an application when its module is destroyed. After a signal, and in a
 * hybrid application, Nest itself closes them only after `onModuleDestroy`, when a database may be gone.
 *
 * @param distance The position of the module among all others. Nest sorts modules by it before it calls their hooks.
 */
function drainingAt(module: Type, distance: number): FactoryProvider {
  const create = (modules: ModulesContainer): OnModuleDestroy => {
    const own = [...modules.values()].filter(({ metatype }) => metatype === module);
    if (!own.some((found) => "distance" in found)) throw unsupportedNest("Module.distance");
    for (const found of own) found.distance = distance;
    return { onModuleDestroy: () => Promise.all(serversOf(modules).map((server) => server.close())) };
  };
  return { provide: "PULSAR_DRAIN", inject: [ModulesContainer], useFactory: create };
}

/**
 * Warns of a server that cannot be found, or that runs before `onModuleInit`. Such a server cannot wait, because an
 * application may never call `init`.
 */
function startCheckOf(modules: ModulesContainer): OnModuleInit {
  const warn = (status: PulsarStatus): void => {
    if (status === "disconnected") return;
    new Logger("PulsarModule").warn(
      "the handlers have started before onModuleInit; call app.init() before app.startAllMicroservices()",
    );
  };
  return {
    onModuleInit: () => {
      const servers = new Set(serversOf(modules));
      for (const server of servers) server.status.subscribe(warn).unsubscribe();
      if (servers.size > 0 || modules.getRpcTargetRegistry !== undefined) return;
      new Logger("PulsarModule").warn(
        "cannot find a ServerPulsar, so providers can be destroyed while handlers run; with this version of Nest, add { provide: ServerPulsar, useValue: strategy } to your providers",
      );
    },
  };
}

function serversOf(modules: ModulesContainer): ServerPulsar[] {
  const providers = [...modules.values()].flatMap((module) => [...module.providers.values()]);
  const candidates: unknown[] = providers.map(({ instance }) => instance);
  // The registry repeats all servers at once. Older versions of Nest have none.
  modules
    .getRpcTargetRegistry?.()
    .subscribe((server) => candidates.push(server))
    .unsubscribe();
  return candidates.filter((candidate) => candidate instanceof ServerPulsar);
}

// Nest 10 destroys the most distant module first, and later versions destroy it last. So there is one at each end.
Module({ providers: [drainingAt(PulsarDrainModule, Number.POSITIVE_INFINITY)] })(PulsarDrainModule);
Module({
  imports: [PulsarDrainModule],
  providers: [
    drainingAt(PulsarModule, Number.NEGATIVE_INFINITY),
    { provide: "PULSAR_START", inject: [ModulesContainer], useFactory: startCheckOf },
  ],
})(PulsarModule);
