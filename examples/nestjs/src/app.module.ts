import { Module } from "@nestjs/common";
import { ClientsModule } from "@nestjs/microservices";
import { ClientPulsar, PulsarModule, ServerPulsar } from "@pulsewire/client/nestjs";
import { BillingController } from "./billing.controller";
import { Ledger } from "./ledger";

const client = { serviceUrl: process.env.PULSAR_URL ?? "pulsar://localhost:6650" };
export const strategy = new ServerPulsar({ client, subscription: "billing", circuitBreaker: true });

@Module({
  imports: [PulsarModule, ClientsModule.register([{ name: "PULSAR", customClass: ClientPulsar, options: { client } }])],
  controllers: [BillingController],
  // Before Nest 11.1.4, PulsarModule finds the server only among the providers.
  providers: [Ledger, { provide: ServerPulsar, useValue: strategy }],
})
export class AppModule {}
