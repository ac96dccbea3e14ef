import { oauth2Authentication, PulsarClient } from "@pulsewire/client";
import { trip } from "./trip.js";

const URLS = ["pulsar://127.0.0.1:6650", "pulsar+ssl://localhost:6651", "ws://127.0.0.1:8080/ws/binary"];

async function tripTo(serviceUrl) {
  const credentials = { client_id: "shop", client_secret: "a secret" };
  const authentication = oauth2Authentication({ issuerUrl: "http://127.0.0.1:9000", credentials });
  await using client = new PulsarClient({ serviceUrl, authentication });
  return await trip(client, { authentication });
}

export default { fetch: async () => Response.json(await Promise.all(URLS.map(tripTo))) };
