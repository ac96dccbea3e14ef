import { send$ } from "@pulsewire/client/rxjs";
import { client } from "./client.js";
import { connection$, lines$, people$ } from "./streams.js";
import { chat, people } from "./topics.js";
import { useOutbox } from "./use-outbox.js";
import { useStream } from "./use-stream.js";

const STATES = { connecting: "Connecting…", connected: "Connected", disconnected: "Offline" };
const ACTIVITIES = ["Available", "Busy", "Away"];

export function App({ name }) {
  const [{ state }] = useStream(connection$, { state: "connecting" });
  const [lines, linesError] = useStream(lines$, []);
  const [activities, peopleError] = useStream(people$, new Map());
  const [outbox, addToOutbox] = useOutbox();
  const error = linesError ?? peopleError;

  function say(event) {
    event.preventDefault();
    const text = event.target.elements.text.value.trim();
    if (text) addToOutbox(text, send$(client, chat, { author: name, text }));
    event.target.reset();
  }

  function setActivity({ target: { value } }) {
    addToOutbox(`Status: ${value}`, send$(client, people, value, { key: name }));
  }

  return (
    <div className="app">
      <header>
        <h1>Team chat</h1>
        <p role="status" className={state}>
          {STATES[state] ?? "Not connected"}
        </p>
      </header>
      <aside>
        <select aria-label="Your status" value={activities.get(name) ?? ""} onChange={setActivity}>
          <option value="" disabled>
            Set your status
          </option>
          {ACTIVITIES.map((activity) => (
            <option key={activity}>{activity}</option>
          ))}
        </select>
        <ul aria-label="People">
          {[...activities].sort().map(([person, activity]) => (
            <li key={person} data-activity={activity}>
              {person} <small>{activity}</small>
            </li>
          ))}
        </ul>
      </aside>
      <main>
        {error && (
          <p role="alert" className="banner">
            The chat has stopped: {error.message}{" "}
            <button type="button" onClick={() => location.reload()}>
              Reload
            </button>
          </p>
        )}
        {!error && state === "disconnected" && <p className="banner">The chat will catch up once it reconnects.</p>}
        <div className="scroller">
          <div role="log">
            {lines.length === 0 && <p className="empty">No messages yet</p>}
            <ol id="messages">
              {lines.map((line) => (
                <Line key={line.id} {...line} isOwn={line.author === name} />
              ))}
            </ol>
            <ol>
              {outbox.map((entry) => (
                <Unsent key={entry.id} {...entry} />
              ))}
            </ol>
          </div>
        </div>
        <form onSubmit={say}>
          <input
            name="text"
            aria-label="Message"
            placeholder={`Write as ${name}`}
            autoComplete="off"
            maxLength={1000}
            required
          />
          <button type="submit">Send</button>
        </form>
      </main>
    </div>
  );
}

function Line({ notice, author, time, text, isOwn }) {
  if (notice) return <li className="notice">{notice}</li>;
  return (
    <li className={isOwn ? "line own" : "line"}>
      <small>
        <b>{author}</b> {time}
      </small>
      <p>{text}</p>
    </li>
  );
}

function Unsent({ text, error, retry, remove }) {
  return (
    <li className={`line own ${error ? "failed" : "pending"}`}>
      <p>{text}</p>
      {error ? (
        <small role="alert" title={error.message}>
          {/* After a timeout, the broker may have stored the message. */}
          {error.code === "Timeout" ? "Not confirmed" : "Not sent"}
          <button type="button" onClick={retry}>
            Retry
          </button>
          <button type="button" onClick={remove}>
            Discard
          </button>
        </small>
      ) : (
        <small>Sending…</small>
      )}
    </li>
  );
}
