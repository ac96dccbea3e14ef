import { clusterUrl } from "./cluster-url.ts";

let loading: Promise<void> | undefined;

/** Loads all scripts of the console, so that its pages still open when the broker that serves them is dead. */
export function loadConsole(): Promise<void> {
  loading ??= load(`${clusterUrl()}/console/`).catch(() => {
    // The pages then load on demand, until the next attempt.
    loading = undefined;
  });
  return loading;
}

async function load(folder: string): Promise<void> {
  const manifest: Record<string, { file: string }> = await (await fetch(`${folder}manifest.json`)).json();
  const scripts = Object.values(manifest).filter(({ file }) => file.endsWith(".js"));
  await Promise.all(scripts.map(({ file }) => import(/* @vite-ignore */ folder + file)));
}
