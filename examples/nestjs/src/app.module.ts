import { Module } from "@nestjs/common";
import { ClientsModule } from "@nestjs/microservices";
import type { PulsarClientOptions } from "@pulsewire/client";
import { ClientPulsar, PulsarModule, ServerPulsar } from "@pulsewire/client/nestjs";
import { BillingController } from "./billing.controller";
import { Ledger } from "./ledger";

const client = { serviceUrl: process.env.PULSAR_URL ?? "pulsar://localhost:6650" };

@Module({
  imports: [PulsarModule, ClientsModule.register([{ name: "PULSAR", customClass: ClientPulsar, options: { client } }])],
  controllers: [BillingController],
  providers: [
    Ledger,
    { provide: "PULSAR_OPTIONS", useValue: client },
    {
      provide: ServerPulsar,
      inject: ["PULSAR_OPTIONS", Ledger],
      useFactory: (client: PulsarClientOptions, ledger: Ledger) =>
        new ServerPulsar({ client, subscription: "billing", circuitBreaker: { probe: () => ledger.probe() } }),
    },
  ],
})
export class AppModule {}
