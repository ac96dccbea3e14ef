/**
 * RxJS streams for views, and operators that receive, process and send messages with backpressure. Install `rxjs` to use this module.
 *
 * @module @pulsewire/client/rxjs
 */

export type { ConnectionStatus } from "../connection/connection-status.ts";
export { type AcknowledgingOptions, acknowledging } from "./acknowledging.ts";
export type { Delivery } from "./delivery.ts";
export type { Work } from "./delivery-work.ts";
export { type MergeMapByKeyOptions, mergeMapByKey } from "./merge-map-by-key.ts";
export { type MessagesOptions, messages$, type Subscribing } from "./messages.ts";
export { type Sendable, type SendToOptions, sendTo } from "./send-to.ts";
export { status$, table$, type ViewClient, type WatchedMessage, type WatchOptions, watch$ } from "./views.ts";
