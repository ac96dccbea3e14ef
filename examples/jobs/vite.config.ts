import { defineConfig } from "vitest/config";

export default defineConfig({
  // Passes this variable of `pulsewire dev` to the page. A shorter prefix could also expose PULSEWIRE_TOKEN.
  envPrefix: ["VITE_", "PULSEWIRE_WEBSOCKET_URL"],
  test: {
    testTimeout: 60_000,
    expect: { poll: { timeout: 20_000 } },
    env: { PULSEWIRE_WEBSOCKET_URL: "wss://reports.example.com/ws/binary" },
  },
});
