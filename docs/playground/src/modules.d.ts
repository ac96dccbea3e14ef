// The modules that `build.mjs` provides.

/** The script that starts the web console. */
declare module "web-console";

declare module "*?raw" {
  const text: string;
  export default text;
}
