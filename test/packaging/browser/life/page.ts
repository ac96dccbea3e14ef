// Runs in the page: follows a topic, and lets a test disturb its connection.
import { defineTopic, MessageId, PulsarClient, stringSchema } from "@pulsewire/client";
import { status$, table$, watch$ } from "@pulsewire/client/rxjs";
import { ref } from "@vue/reactivity";
import { firstValueFrom } from "rxjs";

declare global {
  interface Window {
    /** While this is set, new timers never fire. */
    dropsTimers: boolean;
    life: {
      send(text: string): Promise<void>;
      /** Closes the sockets, and keeps the client from reconnecting after a delay. */
      cut(): void;
      sendOnPageHide(): void;
      useRefs(): Promise<unknown>;
    };
  }
}

const sockets: WebSocket[] = [];
window.WebSocket = class extends WebSocket {
  constructor(url: string | URL) {
    super(url);
    sockets.push(this);
  }
};

let sendsOnPageHide = false;
const topic = defineTopic(location.hash.slice(1), { schema: stringSchema(), key: () => "key" });
const listener = (text: string) => () => sendsOnPageHide && client.send(topic, text);
addEventListener("pagehide", listener("before the client"));
const client = new PulsarClient({ serviceUrl: `ws://${location.host}/ws/binary` });
addEventListener("pagehide", listener("after the client"));

status$(client).subscribe(({ state }) => document.body.setAttribute("data-state", state));
watch$(client, { topic, startMessageId: MessageId.earliest }).subscribe(({ value }) =>
  document.body.append(Object.assign(document.createElement("p"), { textContent: value })),
);

window.life = {
  send: async (text) => void (await client.send(topic, text)),
  cut() {
    window.dropsTimers = true;
    for (const socket of sockets) socket.close();
  },
  sendOnPageHide() {
    sendsOnPageHide = true;
  },
  async useRefs() {
    const own = ref(client).value;
    const producer = ref(await own.createProducer({ topic })).value;
    const id = ref(await producer.send({ value: "apples" })).value;
    const message$ = watch$(own, { topic, startMessageId: id, startMessageIdInclusive: true });
    const [message] = ref([await firstValueFrom(message$)]).value;
    const view = ref(await own.createTableView({ topic })).value;
    const table = ref(await firstValueFrom(table$(own, { topic }))).value;
    return {
      values: [message?.value, message?.text(), view.get("key"), table.get("key")],
      hasSameId: message?.messageId.equals(id),
      position: message?.position,
    };
  },
};
