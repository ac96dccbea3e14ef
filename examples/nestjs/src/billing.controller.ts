import { Controller, Inject, UseFilters } from "@nestjs/common";
import { ClientProxy, EventPattern, MessagePattern, Payload, RpcException } from "@nestjs/microservices";
import { FinalError } from "@pulsewire/client";
import { lastValueFrom } from "rxjs";
import { InvalidEventFilter } from "./invalid-event.filter";
import { Ledger } from "./ledger";
import { type Order, orders } from "./topics";

@Controller()
export class BillingController {
  constructor(
    private readonly ledger: Ledger,
    @Inject("PULSAR") private readonly pulsar: ClientProxy,
  ) {}

  @EventPattern(orders, { concurrency: 10, deadLetterPolicy: { maxRedeliverCount: 5 } })
  @UseFilters(InvalidEventFilter)
  async bill(@Payload() order: Order): Promise<void> {
    if (order.amount <= 0) throw new FinalError(`order ${order.id} has no amount`);
    await this.ledger.book(order);
    // Wait for the invoice, so that the order is acknowledged only after the broker has stored it.
    await lastValueFrom(this.pulsar.emit("invoices", { order: order.id, amount: order.amount }));
  }

  @MessagePattern("billing.total")
  async total(@Payload("customer") customer: string): Promise<number> {
    if (!customer) throw new RpcException("the request needs a customer");
    return this.ledger.totalOf(customer);
  }
}
