import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

const read = (path) => readFileSync(new URL(`../../docs/${path}`, import.meta.url), "utf8");

const CORE =
  "PulsarClient defineTopic defineSubscription defineQueue jsonSchema FinalError UnavailableError PostponeError QueueAdmin PulsarAdmin startTestCluster";
const OTHER_METHODS = /\.(create(Producer|Reader|TableView)|newTransaction|receive|runBatches)\(|messageListener/g;

/** Returns the values and methods outside the core that the code of a page uses. */
function otherNames(page) {
  const code = (read(`${page}.md`).match(/```[jt]s\n.*?```/gs) ?? []).join("\n");
  const imported = [...code.matchAll(/^import \{([^}]*)\} from "@pulsewire/gm)].flatMap((match) =>
    match[1].match(/\w[\w ]*\w/g),
  );
  const others = imported.filter((name) => !name.startsWith("type ") && !CORE.split(" ").includes(name));
  return [...others, ...(code.match(OTHER_METHODS) ?? [])];
}

it("the first sidebar uses only the core, except on the page for users from Java", () => {
  const sidebar = /const MANUAL.*?\n\};/s.exec(read(".vitepress/sidebars.ts"))[0];
  const pages = [...sidebar.matchAll(/, "(\S+)"\]/g)].map((match) => match[1]);
  expect(pages.filter((page) => otherNames(page).length > 0)).toEqual(["guides/coming-from-java"]);
});
