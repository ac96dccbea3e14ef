import { PulsarClient } from "@pulsewire/client";
import { trip } from "./trip.js";

const client = new PulsarClient({ serviceUrl: "ws://127.0.0.1:8080/ws/binary" });

globalThis.trips = () => Promise.all([trip(client), trip(client, { compressionType: "ZSTD" })]);
