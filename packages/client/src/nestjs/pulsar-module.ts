import { Logger, Module, type OnModuleDestroy, type OnModuleInit } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import type { PulsarStatus } from "./connection.ts";
import { unsupportedNest } from "./handler-errors.ts";
import { ServerPulsar } from "./server-pulsar.ts";

/**
 * Import it in the root module of an application with a `ServerPulsar`. It drains the handlers before Nest destroys any
 * provider, and warns if they start before the providers are initialized.
 */
export class PulsarModule {}

/**
 * Closes the servers of an application before any other module is destroyed. After a signal, and in a hybrid
 * application, Nest itself closes them only after `onModuleDestroy`, when a database may be gone.
 */
function drainOf(modules: ModulesContainer): OnModuleDestroy {
  const own = [...modules.values()].filter(({ metatype }) => metatype === PulsarModule);
  if (!own.some((found) => "distance" in found)) throw unsupportedNest("Module.distance");
  // Nest destroys the module with the lowest distance first.
  for (const found of own) found.distance = Number.NEGATIVE_INFINITY;
  return { onModuleDestroy: () => Promise.all(serversOf(modules).map((server) => server.close())) };
}

/** Warns of a server that runs before `onModuleInit`. It cannot wait, because an application may never call `init`. */
function startCheckOf(modules: ModulesContainer): OnModuleInit {
  const warn = (status: PulsarStatus): void => {
    if (status === "disconnected") return;
    new Logger("PulsarModule").warn(
      "the handlers have started before onModuleInit; call app.init() before app.startAllMicroservices()",
    );
  };
  return {
    onModuleInit: () => {
      for (const server of new Set(serversOf(modules))) server.status.subscribe(warn).unsubscribe();
    },
  };
}

function serversOf(modules: ModulesContainer): ServerPulsar[] {
  const servers: unknown[] = [];
  // The registry repeats all servers at once.
  modules
    .getRpcTargetRegistry()
    .subscribe((server) => servers.push(server))
    .unsubscribe();
  return servers.filter((server) => server instanceof ServerPulsar);
}

Module({
  providers: [
    { provide: "PULSAR_DRAIN", inject: [ModulesContainer], useFactory: drainOf },
    { provide: "PULSAR_START", inject: [ModulesContainer], useFactory: startCheckOf },
  ],
})(PulsarModule);
