import { counted } from "@pulsewire/runtime/units";
import type { ReactNode } from "react";
import { INCOMPLETE, usePreview } from "../cluster/access/use-preview.ts";
import { createNamespace, createTenant, mistakeInName } from "../cluster/changes/resources.ts";
import { useTenants } from "../cluster/topics/use-tenants.ts";
import { useNamespaces } from "../cluster/topics/use-topics.ts";
import { OwnTenants } from "../topics/own-tenants.tsx";
import { Confirm } from "../ui/confirm.tsx";
import { DialogButton } from "../ui/dialog-button.tsx";
import { TextField, useField } from "../ui/fields.tsx";
import { Loaded } from "../ui/loaded.tsx";
import { namespaceView, ViewLink } from "../views/view-state.tsx";
import { DeleteGroupDialog } from "./delete-dialogs.tsx";

/** All tenants with their namespaces. */
export function TenantsPage(): ReactNode {
  const answer = useTenants();
  const namespaces = useNamespaces().data;
  return (
    <Loaded answer={answer} what="The list of tenants">
      {({ names: tenants }) => (
        <>
          <header className="head">
            <h1>Tenants</h1>
            <span className="soft">{counted(tenants.length, "tenant")}</span>
            <span className="space" />
            <DialogButton isMain dialog={(close) => <NewTenantDialog taken={tenants} onClose={close} />}>
              New tenant…
            </DialogButton>
          </header>
          <OwnTenants />
          {tenants.map((tenant) => (
            <TenantCard
              key={tenant}
              tenant={tenant}
              namespaces={namespaces?.filter((own) => own.startsWith(`${tenant}/`))}
            />
          ))}
        </>
      )}
    </Loaded>
  );
}

function TenantCard({ tenant, namespaces }: { tenant: string; namespaces: readonly string[] | undefined }): ReactNode {
  const taken = (namespaces ?? []).map((name) => name.slice(tenant.length + 1));
  return (
    <section className="card" aria-label={`Tenant ${tenant}`}>
      <header>
        <h2>{tenant}</h2>
        <span className="soft">{namespaces && counted(namespaces.length, "namespace")}</span>
        <span className="space" />
        <div className="row">
          <DialogButton dialog={(close) => <NewNamespaceDialog tenant={tenant} taken={taken} onClose={close} />}>
            New namespace…
          </DialogButton>
          <DialogButton dialog={(close) => <DeleteGroupDialog kind="tenant" name={tenant} onClose={close} />}>
            Delete…
          </DialogButton>
        </div>
      </header>
      <ul className="rows">
        {namespaces?.map((namespace) => (
          <li key={namespace}>
            <ViewLink view={{ path: "/", state: { namespace } }}>{namespace}</ViewLink>
            <ViewLink view={namespaceView(namespace)} className="button">
              Settings<span className="hidden"> of {namespace}</span>
            </ViewLink>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface NewProps {
  taken: readonly string[];
  onClose: () => void;
}

function NewTenantDialog({ taken, onClose }: NewProps): ReactNode {
  const nameField = useField("", (text) => mistakeInName(text, taken));
  const rolesField = useField("");
  const name = nameField.value.trim();
  const roles = rolesField.value.split(",").flatMap((role) => role.trim() || []);
  const admins = roles.length === 0 ? "Only super users" : `Super users and ${roles.join(", ")}`;
  const preview = usePreview({
    isFixed: true,
    read: ({ admin }) => admin.clusters.list(),
    describe(clusters) {
      if (nameField.mistake !== undefined) return { text: INCOMPLETE };
      const text = `Creates the tenant ${name} without namespaces. It can use the cluster${clusters.length === 1 ? "" : "s"} ${clusters.join(", ")}. ${admins} can administer it.`;
      return { text, change: createTenant(name, roles, clusters) };
    },
  });
  return (
    <Confirm title="New tenant" preview={preview} verb="Create the tenant" onClose={onClose}>
      <TextField label="Name" isFirst {...nameField} />
      <TextField label="Admin roles" placeholder="none, or several with commas" {...rolesField} />
    </Confirm>
  );
}

function NewNamespaceDialog({ tenant, taken, onClose }: NewProps & { tenant: string }): ReactNode {
  const field = useField("", (text) => mistakeInName(text, taken));
  const name = `${tenant}/${field.value.trim()}`;
  const text = `Creates ${name} in this cluster, with the broker's default policies.`;
  const preview = usePreview(field.mistake ? undefined : { text, change: createNamespace(name) });
  return (
    <Confirm title={`New namespace of ${tenant}`} preview={preview} verb="Create the namespace" onClose={onClose}>
      <TextField label="Name" isFirst {...field} />
    </Confirm>
  );
}
