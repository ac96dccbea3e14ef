import { count, flag, orUnlimited, positive, type SettingTable } from "../../setting-table.ts";

/** Settings of Pulsar's JSON WebSocket API, with Pulsar's names. */
export interface WebSocketSettings {
  /** Serves the JSON API at `/ws/v2` and `/ws/v3`. Default: true, as in Pulsar's standalone mode. */
  webSocketServiceEnabled: boolean;
  /** Maximum size of a received text message, in bytes. Default: 1 MiB. */
  webSocketMaxTextFrameSize: number;
  /** Milliseconds after which a JSON WebSocket without messages is closed. 0 means never. Default: 300,000. */
  webSocketSessionIdleTimeoutMillis: number;
  /**
   * Seconds between two pings on a JSON WebSocket. Answered pings keep it open without messages. Default: -1, no pings.
   */
  webSocketPingDurationSeconds: number;
}

export const WEB_SOCKET_SETTINGS: SettingTable<WebSocketSettings> = {
  webSocketServiceEnabled: [flag, true],
  webSocketMaxTextFrameSize: [positive, 1024 * 1024],
  webSocketSessionIdleTimeoutMillis: [count, 300_000],
  webSocketPingDurationSeconds: [orUnlimited, -1],
};
