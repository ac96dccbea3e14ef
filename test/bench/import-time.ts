import { runSync } from "../support/program.ts";

/** CPU time in ms. Other programs affect it less than the time on the clock. */
export interface ImportTime {
  /** Time to import a module. */
  importMs: number;
  /** Time to start Node. */
  startMs: number;
}

/** Imports a module in new processes. Returns the shortest times, because only disturbances make a run slower. */
export function importTime(module: string, rounds: number, cwd: string): ImportTime {
  const program = `const start = process.cpuUsage();
    import(${JSON.stringify(module)}).then(() => {
      const used = process.cpuUsage(start);
      console.log(JSON.stringify([used.user + used.system, start.user + start.system]));
    });`;
  const times = Array.from({ length: rounds }, () => {
    return JSON.parse(runSync(process.execPath, ["-e", program], { cwd })) as [number, number];
  });
  const shortest = (index: 0 | 1): number => Math.min(...times.map((time) => time[index])) / 1000;
  return { importMs: shortest(0), startMs: shortest(1) };
}
