import { defineConfig } from "vitest/config";

export default defineConfig({
  // Passes this variable of `pulsewire dev` to the page. A shorter prefix could also expose PULSEWIRE_TOKEN.
  envPrefix: ["VITE_", "PULSEWIRE_WEBSOCKET_URL"],
  test: { environment: "jsdom", env: { PULSEWIRE_WEBSOCKET_URL: "wss://shop.example.com/ws/binary" } },
});
