// MSW serves the application's own URL from a cluster in this process. The application does not know of the test.
import { pulsarHandlers, startTestCluster } from "@pulsewire/server/msw";
import { cleanup, configure, fireEvent, render, screen } from "@testing-library/react";
import { setupServer } from "msw/node";
import { afterAll, afterEach, expect, test } from "vitest";
import { App } from "./src/app.jsx";
import { client } from "./src/client.js";
import { chat, people } from "./src/topics.js";

configure({ reactStrictMode: true, asyncUtilTimeout: 20_000 });

const t = await startTestCluster({ network: "memory" });
const server = setupServer(...pulsarHandlers(t, { webSocketUrl: `ws://${location.host}/ws/binary` }));
server.listen({ onUnhandledFrame: "error" });

afterEach(cleanup);
afterAll(async () => {
  await client.close();
  server.close();
  await t.close();
});

const findLine = (text) => screen.findByText(text, { selector: "#messages p" });

function say(text) {
  fireEvent.change(screen.getByLabelText("Message"), { target: { value: text } });
  fireEvent.click(screen.getByText("Send"));
}

test("sends a message, and shows what others do", async () => {
  render(<App name="Anna" />);
  await screen.findByText("Connected");
  say("Hello Ben");
  await findLine("Hello Ben");
  expect((await t.messages(chat)).at(-1).value).toEqual({ author: "Anna", text: "Hello Ben" });
  fireEvent.change(screen.getByLabelText("Your status"), { target: { value: "Away" } });
  await screen.findByText("Away", { selector: "small" });
  await t.client.send(people, "Busy", { key: "Ben" });
  await screen.findByText("Busy", { selector: "small" });
  expect(screen.getByLabelText("People").textContent).toBe("Anna AwayBen Busy");
});

test("continues after a message that does not fit the schema", async () => {
  render(<App name="Anna" />);
  await t.client.send("chat", "not JSON");
  await t.client.send(chat, { author: "Ben", text: "Still here" });
  await findLine("Still here");
  screen.getByText("A message could not be read");
});

test("marks the place where messages were removed while the page was closed", async () => {
  const { unmount } = render(<App name="Anna" />);
  say("Back soon");
  await findLine("Back soon");
  unmount();
  await t.client.send(chat, { author: "Ben", text: "Removed" });
  await t.admin.topics.delete("chat", { force: true });
  render(<App name="Anna" />);
  await t.client.send(chat, { author: "Ben", text: "Welcome back" });
  const line = (await findLine("Welcome back")).closest("li");
  expect(line.previousSibling.textContent).toBe("Some messages may be missing here");
});

test("keeps a message that the broker rejects", async () => {
  render(<App name="Anna" />);
  await screen.findByText("Connected");
  await t.admin.topics.terminate("chat");
  say("Too late");
  expect((await screen.findByText("Not sent")).closest("li").textContent).toContain("Too late");
  fireEvent.click(screen.getByText("Discard"));
  expect(screen.queryByText("Too late")).toBeNull();
});
