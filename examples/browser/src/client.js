import { tokenAuthentication } from "@pulsewire/client";
import { createClient } from "@pulsewire/client/rxjs";

const tokenUrl = import.meta.env.VITE_TOKEN_URL;

async function fetchToken() {
  const response = await fetch(tokenUrl, { cache: "no-store" });
  if (!response.ok) throw new Error(`${tokenUrl} answered with ${response.status}`);
  return response.text();
}

export const client = createClient({
  serviceUrl: `${location.origin.replace("http", "ws")}/ws/binary`,
  authentication: tokenUrl ? tokenAuthentication(fetchToken) : undefined,
});
