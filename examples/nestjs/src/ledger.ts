import { Injectable } from "@nestjs/common";
import type { Order } from "./topics";

/** Stands for a database. An order can arrive twice, so it is stored by its id. */
@Injectable()
export class Ledger {
  readonly #orders = new Map<string, Order>();

  async book(order: Order): Promise<void> {
    this.#orders.set(order.id, order);
  }

  /** Rejects unless the database accepts writes. */
  async probe(): Promise<void> {
    // With SQL, run `UPDATE heartbeat SET at = now()`. `SELECT 1` would miss a read-only database.
  }

  async totalOf(customer: string): Promise<number> {
    const orders = [...this.#orders.values()].filter((order) => order.customer === customer);
    return orders.reduce((sum, { amount }) => sum + amount, 0);
  }
}
