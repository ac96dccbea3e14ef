import { ignoreFailure } from "../kit/ignore-failure.ts";
import { platformDelay } from "../kit/long-timer.ts";
import { type Channel, type ConnectOptions, NetworkError, type TcpAddress, type TlsAddress } from "../network.ts";
import { StreamChannel, type StreamSocket } from "./stream-channel.ts";

// Keep the original functions, because test frameworks replace the global ones.
const { setTimeout, clearTimeout } = globalThis;

/** The members of workerd's module for sockets that this file uses. */
interface Sockets {
  connect(
    address: { hostname: string; port: number },
    options: { secureTransport: "on" | "off"; allowHalfOpen: boolean },
  ): StreamSocket & { readonly opened: Promise<unknown>; readonly closed: Promise<unknown> };
}

/** The name is not in the import itself, so that most bundlers for other platforms do not look for the module. */
const SOCKETS: string = "cloudflare:sockets";

/** Metro needs a name that it can evaluate, and accepts a missing module only inside `try`. */
async function loadSockets(): Promise<Sockets> {
  try {
    return await import(/* webpackIgnore: true */ /* @vite-ignore */ SOCKETS);
  } catch (cause) {
    throw new NetworkError("Unsupported", `cannot load ${SOCKETS}; use a ws:// or wss:// URL`, { cause });
  }
}

/** Throws if the address has a TLS setting that workerd would ignore. */
function checkTls({ host, tls = {} }: TlsAddress): void {
  const given = {
    ca: tls.ca !== undefined,
    cert: tls.cert !== undefined,
    allowInsecure: tls.allowInsecure === true,
    verifyHostname: tls.verifyHostname === false,
    serverName: (tls.serverName ?? host) !== host,
  };
  const [name] = Object.entries(given).find(([, isGiven]) => isGiven) ?? [];
  if (name !== undefined) throw new NetworkError("Unsupported", `workerd does not support the option tls.${name}`);
}

/** Connects over TCP or TLS in workerd, the runtime of Cloudflare Workers. Rejects with a `NetworkError`. */
export async function connectSocket(address: TcpAddress | TlsAddress, options: ConnectOptions): Promise<Channel> {
  if (address.transport === "tls") checkTls(address);
  const sockets = await loadSockets();
  const { host, port, transport } = address;
  const { timeoutMs = 10_000, signal } = options;
  const hostname = host.includes(":") ? `[${host}]` : host;
  const what = `${hostname}:${port}`;
  const aborted = (): NetworkError => new NetworkError("Aborted", `connecting to ${what} was aborted`);
  if (signal?.aborted) throw aborted();
  const secureTransport = transport === "tls" ? "on" : "off";
  const socket = sockets.connect({ hostname, port }, { secureTransport, allowHalfOpen: false });
  // The attempt to connect, or the channel, reports the same error.
  socket.closed.catch(ignoreFailure);
  let cleanUp: (() => void) | undefined;
  try {
    await new Promise((resolve, reject) => {
      const late = `could not connect to ${what} within ${timeoutMs} ms`;
      const timer = setTimeout(() => reject(new NetworkError("ConnectTimeout", late)), platformDelay(timeoutMs));
      const onAbort = (): void => reject(aborted());
      signal?.addEventListener("abort", onAbort);
      cleanUp = () => {
        clearTimeout(timer);
        signal?.removeEventListener("abort", onAbort);
      };
      socket.opened.then(resolve, (cause: unknown) =>
        reject(new NetworkError("ConnectFailed", `cannot connect to ${what}: ${String(cause)}`, { cause })),
      );
    });
    return new StreamChannel(socket, transport, what);
  } catch (error) {
    // The attempt to connect, or the channel, reports the same error.
    socket.close().catch(ignoreFailure);
    throw error;
  } finally {
    cleanUp?.();
  }
}
