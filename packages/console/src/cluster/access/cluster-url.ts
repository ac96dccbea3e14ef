let atStart: string | undefined;

/** Returns the URL of the web service that serves the console. Behind a reverse proxy, it can have a path. */
export function clusterUrl(): string {
  // The script is in `/console/assets/`. Its address is relative, so it is only right before the first navigation.
  const { src } = document.querySelector('script[type="module"]') as HTMLScriptElement;
  atStart ??= new URL("../../", src).href.slice(0, -1);
  return atStart;
}

/** Returns the name of what the tab remembers about the sign-in. Clusters below other paths of a proxy must not get it. */
export function sessionKey(name: "token" | "opened" | "queues"): string {
  return `pulsewire.${name} ${clusterUrl()}`;
}

/** Returns the address at which a cluster accepts clients over WebSocket. */
export function webSocketUrl(url: string): string {
  return `${url.replace(/^http/, "ws")}/ws/binary`;
}
