import { counted } from "@pulsewire/runtime/units";
import { type ReactNode, useState } from "react";
import { type Bundle, type BundleMap, useBundles } from "../cluster/topics/bundles.ts";
import { DamageNotice } from "../topics/damage-notice.tsx";
import { HealthNotice } from "../topics/health-notice.tsx";
import { ActionButton } from "../ui/action-button.tsx";
import { type Column, DataTable } from "../ui/data-table.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { CheckField } from "../ui/fields.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { useViewState } from "../views/view-state.tsx";
import { DiskUse } from "./disk-use.tsx";

/** Time for which a moved bundle is marked, in ms. */
const MARKED_MS = 15_000;

/** The brokers and the bundles that they serve. */
export function BrokersPage(): ReactNode {
  return (
    <Loaded answer={useBundles()} what="The list of brokers">
      {(map) => <Brokers map={map} />}
    </Loaded>
  );
}

function Brokers({ map }: { map: BundleMap }): ReactNode {
  const { brokers, bundles, leader, version } = map;
  const [isUsedOnly, setUsedOnly] = useViewState("bundles", "used");
  const [moving, setMoving] = useState<Bundle>();
  const shown = bundles.filter(
    ({ owner, movedFrom }) => isUsedOnly !== "used" || owner !== undefined || movedFrom !== undefined,
  );
  return (
    <>
      <header className="head">
        <h1>Brokers</h1>
        <span className="soft">{version}</span>
      </header>
      <HealthNotice />
      <DamageNotice />
      <ul className="brokers">
        {brokers.map((broker, index) => (
          <li key={broker} className="card">
            <i className={`dot w${(index % 3) + 1}`} />
            <b className="mono">{broker}</b>
            <span className="soft">
              {counted(bundles.filter(({ owner }) => owner === broker).length, "bundle")}
              {broker === leader && " · coordinates the others"}
            </span>
          </li>
        ))}
      </ul>
      <DiskUse />
      <section className="card" aria-label="Bundles">
        <header>
          <h2>Bundles</h2>
          <span className="soft">A broker serves all topics of a bundle.</span>
          <span className="space" />
          <CheckField isChecked={isUsedOnly !== "used"} onChange={(isAll) => setUsedOnly(isAll ? "all" : "used")}>
            Show unused bundles
          </CheckField>
        </header>
        <DataTable
          label="Bundles"
          columns={columnsOf(brokers, setMoving)}
          rows={shown}
          keyOf={({ namespace, range }) => `${namespace}/${range}`}
        />
      </section>
      {moving !== undefined && <MoveDialog bundle={moving} brokers={brokers} onClose={() => setMoving(undefined)} />}
    </>
  );
}

function columnsOf(brokers: readonly string[], onMove: (bundle: Bundle) => void): Column<Bundle>[] {
  return [
    { title: "Namespace", cell: ({ namespace }) => namespace },
    { title: "Hashes", isExtra: true, cell: ({ range }) => <span className="mono">{range.replace("_", " – ")}</span> },
    {
      title: "Broker",
      cell: ({ owner, movedFrom, movedAtMs }) => (
        <>
          <i className={`dot w${(brokers.indexOf(owner ?? "") % 3) + 1}`} />
          <span className="mono">{owner ?? (movedFrom === undefined ? "none" : "moving …")}</span>
          {owner !== undefined && movedFrom !== undefined && Date.now() - movedAtMs < MARKED_MS && (
            <span className="warn"> moved from {movedFrom}</span>
          )}
        </>
      ),
    },
    {
      title: "Action",
      isNumber: true,
      cell: (bundle) => (
        <button
          type="button"
          className="quiet"
          disabled={bundle.owner === undefined}
          aria-label={`Move or split ${bundle.namespace} ${bundle.range}`}
          onClick={() => onMove(bundle)}
        >
          Move…
        </button>
      ),
    },
  ];
}

interface MoveDialogProps {
  bundle: Bundle;
  brokers: readonly string[];
  onClose: () => void;
}

function MoveDialog({ bundle: { namespace, range, owner }, brokers, onClose }: MoveDialogProps): ReactNode {
  const others = brokers.filter((broker) => broker !== owner);
  return (
    <Dialog title={`Bundle of ${namespace}`} onClose={onClose}>
      <p className="mono">{range}</p>
      <p className="effect">Clients of its topics reconnect to the new broker. No message is lost.</p>
      <div className="row">
        {others.map((broker) => (
          <ActionButton
            key={broker}
            onDone={onClose}
            action={({ admin }) => admin.namespaces.unloadBundle(namespace, range, { destinationBroker: broker })}
          >
            Move to {broker}
          </ActionButton>
        ))}
        <ActionButton onDone={onClose} action={({ admin }) => admin.namespaces.unloadBundle(namespace, range)}>
          Unload
        </ActionButton>
        <ActionButton onDone={onClose} action={({ admin }) => admin.namespaces.splitBundle(namespace, range)}>
          Split in two
        </ActionButton>
      </div>
    </Dialog>
  );
}
