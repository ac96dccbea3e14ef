import { defineConfig } from "vite";

const project = (environment, file) => ({ extends: true, test: { name: environment, environment, include: [file] } });

export default defineConfig({
  oxc: { jsx: { runtime: "automatic" } },
  // In development, Vite takes the place of nginx, and a local server that of the gateway.
  server: { proxy: { "/ws/binary": { target: "ws://127.0.0.1:8080", ws: true } } },
  test: {
    testTimeout: 60_000,
    // Your own project needs only one of jsdom and happy-dom.
    projects: [project("jsdom", "app.test.jsx"), project("happy-dom", "app.test.jsx"), project("node", "page.test.js")],
  },
});
