// The script `build`: builds the packages, the server with the web console, into their folders `dist`.
import { buildPackages } from "./packages.mjs";

await buildPackages();
