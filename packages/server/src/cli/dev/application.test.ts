import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { commandLog } from "../command-log.ts";
import { Application } from "./application.ts";

it.skipIf(process.platform === "win32").each([
  ["exit 3", 3],
  ["kill -KILL $$", 137],
])("reports the end of `%s` with the exit code %d, as a shell does", async (script, code) => {
  const command = ["/bin/sh", "-c", script];
  using application = new Application({ command, variables: {}, clock: new ManualClock(), log: commandLog([]) });
  expect(await application.ended).toBe(code);
});
