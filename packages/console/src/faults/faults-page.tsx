import { counted } from "@pulsewire/runtime/units";
import { type ReactNode, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import {
  type ActiveFault,
  answeringBrokers,
  type ControlState,
  controlRequest,
  readControl,
} from "../cluster/access/control.ts";
import { problemOf } from "../cluster/access/problem.ts";
import { useAction } from "../cluster/access/use-action.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { HealthNotice } from "../topics/health-notice.tsx";
import { ActionButton } from "../ui/action-button.tsx";
import { CopyButton } from "../ui/copy-button.tsx";
import { SelectField } from "../ui/fields.tsx";
import { Form } from "../ui/form.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { Notice } from "../ui/notice.tsx";

/** Breaks parts of the cluster, to see how applications react. */
export function FaultsPage(): ReactNode {
  const answer = useAnswer(["faults"], readControl, { everyMs: 1000 });
  if (answer.error !== null && problemOf(answer.error).kind === "no-rights") {
    return (
      <Notice title="Only super users can start faults" tone="warn">
        <p>A fault hits all tenants of the cluster. To start one, use the token of a super user.</p>
      </Notice>
    );
  }
  return (
    <Loaded answer={answer} what="The list of faults">
      {(control) =>
        control === null ? (
          <Notice title="This cluster cannot fail on demand">
            <p>Only clusters of Pulsewire can, if the server was started with --console-control.</p>
          </Notice>
        ) : (
          <Faults control={control} refetch={answer.refetch} />
        )
      }
    </Loaded>
  );
}

/** A fault as the control API accepts it. */
interface FaultRequest {
  readonly type: string;
  readonly [field: string]: unknown;
}

type Start = (fault: FaultRequest) => Promise<void>;

function Faults({ control, refetch }: { control: ControlState; refetch: () => unknown }): ReactNode {
  const cluster = useCluster();
  const read = (): Promise<{ source: string | null }> => controlRequest(cluster, "GET", "/faults/test");
  const test = useAnswer(["fault-test"], read, { everyMs: 1000 });
  const change = async (method: string, path: string, body?: object): Promise<void> => {
    await controlRequest(cluster, method, path, body);
    await Promise.all([test.refetch(), refetch()]);
  };
  const start: Start = (fault) => change("POST", "/faults", fault);
  const source = test.data?.source;
  const answering = answeringBrokers(cluster, control);
  return (
    <>
      <header className="head">
        <h1>Faults</h1>
        <span className="soft">Break something, and watch how your application reacts.</span>
        <span className="space" />
        {typeof source === "string" && <CopyButton text={() => source}>Copy as test</CopyButton>}
      </header>
      {!answering.includes(cluster.url) && (
        <p className="banner row" role="status">
          The broker that served this page does not answer, so a reload would fail.
          {answering[0] !== undefined && (
            <a className="button" href={`${answering[0]}/console/faults`}>
              Open on another broker
            </a>
          )}
        </p>
      )}
      <Active control={control} end={(path) => change("DELETE", path)} />
      <Nodes kind="broker" control={control} start={start} add={() => change("POST", "/brokers", {})} />
      <Nodes kind="bookie" control={control} start={start} add={() => change("POST", "/bookies", {})} />
      <section className="card" aria-label="Metadata">
        <header>
          <h2>Metadata store</h2>
          <span className="space" />
          <ActionButton action={() => start({ type: "slowMetadata", delayMs: 500 })}>Slow by 500 ms</ActionButton>
          <ActionButton action={() => start({ type: "metadataUnavailable" })}>Make unavailable</ActionButton>
        </header>
      </section>
      <LinkCard control={control} start={start} />
      <HealthNotice />
    </>
  );
}

const NAMES: Readonly<Record<string, string>> = {
  pauseBroker: "A broker is paused",
  pauseBookie: "A bookie is paused",
  slowBookie: "A bookie is slow",
  fillBookie: "A bookie is full",
  slowMetadata: "The metadata store is slow",
  metadataUnavailable: "The metadata store is unavailable",
  partition: "A connection is cut",
};

/** Returns the names of the nodes that a fault hits. A request gives a node by its index or its name. */
function nodesOf({ type, fields }: ActiveFault, { brokers, bookies }: ControlState): string {
  if (fields === undefined) return "";
  if (type === "partition") return `${fields.a} and ${fields.b}`;
  const node = fields.broker ?? fields.bookie ?? 0;
  const names = type.endsWith("Broker") ? brokers : type.endsWith("Bookie") ? bookies : [];
  return typeof node === "number" ? (names[node] ?? "") : String(node);
}

function Active({ control, end }: { control: ControlState; end: (path: string) => Promise<void> }): ReactNode {
  const faults = control.faults.map((fault) => ({ ...fault, nodes: nodesOf(fault, control) }));
  if (faults.length === 0) return null;
  return (
    <section className="card active-faults" aria-label="Active faults">
      <header>
        <h2 className="warn">{counted(faults.length, "active fault")}</h2>
        <span className="space" />
        <ActionButton isMain action={() => end("/faults")}>
          End all
        </ActionButton>
      </header>
      <ul className="rows">
        {faults.map(({ id, type, nodes, hits }) => (
          <li key={id}>
            <span>
              {NAMES[type] ?? type}
              {nodes && `: ${nodes}`}
              {hits !== undefined && <span className="soft"> · {counted(hits, "command")} affected</span>}
            </span>
            <ActionButton action={() => end(`/faults/${id}`)}>End</ActionButton>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface NodeAction {
  readonly title: string;
  readonly fault: FaultRequest;
}

const BROKER_ACTIONS: readonly NodeAction[] = [
  { title: "Pause", fault: { type: "pauseBroker" } },
  { title: "Disconnect clients", fault: { type: "disconnectClients" } },
  { title: "Kill", fault: { type: "killBroker" } },
  { title: "Restart", fault: { type: "restartBroker" } },
];

const BOOKIE_ACTIONS: readonly NodeAction[] = [
  { title: "Pause", fault: { type: "pauseBookie" } },
  { title: "Slow by 500 ms", fault: { type: "slowBookie", delayMs: 500 } },
  { title: "Fill", fault: { type: "fillBookie" } },
  { title: "Kill", fault: { type: "killBookie" } },
  { title: "Restart", fault: { type: "restartBookie" } },
];

interface NodesProps {
  kind: "broker" | "bookie";
  control: ControlState;
  start: Start;
  add: () => Promise<void>;
}

function Nodes({ kind, control, start, add }: NodesProps): ReactNode {
  const { title, names, stopped, actions } =
    kind === "broker"
      ? { title: "Brokers", names: control.brokers, stopped: control.stoppedBrokers, actions: BROKER_ACTIONS }
      : { title: "Bookies", names: control.bookies, stopped: control.stoppedBookies, actions: BOOKIE_ACTIONS };
  return (
    <section className="card" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <span className="space" />
        <ActionButton action={add}>Add {kind}</ActionButton>
      </header>
      <ul className="rows">
        {names.map((name, index) => {
          const isStopped = stopped.includes(name);
          // Delays add up, so their button stays enabled.
          const has = ({ type, delayMs }: FaultRequest): boolean =>
            !delayMs && control.faults.some((own) => own.type === type && (own.fields?.[kind] ?? 0) === index);
          return (
            <li key={name}>
              <span>
                <span className="mono">{name}</span>
                {isStopped && <span className="bad"> does not run</span>}
              </span>
              <span className="row">
                {actions.map(({ title: action, fault }) => (
                  <ActionButton
                    key={action}
                    isDisabled={(isStopped && action !== "Restart") || has(fault)}
                    action={() => start({ ...fault, [kind]: index })}
                  >
                    {action}
                    <span className="hidden"> {name}</span>
                  </ActionButton>
                ))}
              </span>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

/** Cuts the connection between two nodes. */
function LinkCard({ control, start }: { control: ControlState; start: Start }): ReactNode {
  const nodes = [...control.brokers.map((_, index) => `broker-${index}`), ...control.bookies, "metadata"];
  const [a, setA] = useState(nodes[0] ?? "");
  const [b, setB] = useState(control.bookies[0] ?? "");
  const task = a === b ? undefined : { run: () => start({ type: "partition", a, b }) };
  return (
    <section className="card" aria-label="Connections">
      <header>
        <h2>Connections</h2>
      </header>
      <Form action={useAction()} task={task} verb="Cut">
        <div className="columns">
          <SelectField label="Between" choices={nodes} value={a} onChange={setA} />
          <SelectField label="and" choices={nodes} value={b} onChange={setB} />
        </div>
      </Form>
    </section>
  );
}
