/**
 * The commands that use parts of the server. They load together, and with the whole server: the build creates a file for
 * each combination of parts that some command needs, and each further file slows down the server's start.
 */
export { failed } from "../failed.ts";
export { runServer } from "../run-server.ts";
export { applyConfig } from "./apply-config.ts";
export { check, repair } from "./check-and-repair.ts";
export { dev } from "./dev.ts";
export { gateway } from "./gateway.ts";
export { restore } from "./restore.ts";
export { serve } from "./serve.ts";
export { settings } from "./settings.ts";
export { standalone } from "./standalone.ts";
export { token, tokens } from "./token.ts";
