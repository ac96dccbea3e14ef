import { PulsarClient, type PulsarClientOptions } from "@pulsewire/client";
import { createClient, type LightClient } from "@pulsewire/client/rxjs";
import type { Page } from "@pulsewire/runtime";

/** A client with a light one beside it, which has the same options, and reconnects and closes with it. */
export class TwinClient extends PulsarClient {
  readonly light: LightClient;
  #onOnline: (() => void) | undefined;

  constructor(options: PulsarClientOptions) {
    super(options);
    const page: Page = {
      isHidden: false,
      isOffline: false,
      observe: (_onHidden, onChanged) => {
        this.#onOnline = onChanged;
        return () => undefined;
      },
    };
    this.light = createClient({ ...options, runtime: { ...Object(this).runtime, page } });
  }

  override reconnect(): void {
    super.reconnect();
    this.#onOnline?.();
  }

  override async close(options?: object): Promise<never> {
    const [result] = await Promise.all([super.close(options), this.light.close(options)]);
    return result as never;
  }
}
