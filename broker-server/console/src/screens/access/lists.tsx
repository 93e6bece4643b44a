// What the cluster has declared, as tables that can be searched.
import { useState } from "preact/hooks";
import type { AccessKey, Declaration, Group, IdentityProvider, Role, User } from "../../api";
import { bytes, count, duration } from "../../format";
import { formatJson } from "../../json";
import { Badge, Card, Code, type Column, Dialog, PAGE_ROWS, Pager, SearchField, Table, Text, Time } from "../../parts";

type Props = { declared: Declaration };

function Listing<R>({
  title,
  rows,
  columns,
  none,
}: {
  title: string;
  rows: R[];
  columns: Column<NoInfer<R>>[];
  none: string;
}) {
  const [find, setFind] = useState("");
  const [page, setPage] = useState(0);
  const matches = (row: R) => Object.values(Object(row)).join("\n").toLowerCase().includes(find.trim().toLowerCase());
  const found = rows.filter(matches);
  const shown = found.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS);
  function search(text: string) {
    setFind(text);
    setPage(0);
  }
  return (
    <Card
      flush
      title={title}
      about={String(found.length)}
      actions={
        rows.length > 0 && <SearchField label={`Search ${title.toLowerCase()}`} value={find} onChange={search} />
      }
      footer={(found.length > PAGE_ROWS || page > 0) && <Pager page={page} total={found.length} onChange={setPage} />}
    >
      <Table
        label={title}
        columns={columns}
        rows={shown}
        rowKey={(row) => shown.indexOf(row)}
        empty={<p class="card-body muted">{rows.length ? "No results." : none}</p>}
      />
    </Card>
  );
}

const inAccount = (name: string, account: string) => (account ? `${name} (account ${account})` : name);

const NAME: Column<{ name: string; account: string }> = {
  label: "Name",
  kind: "wrap",
  cell: ({ name, account }) => (
    <span class="name">
      <Text>{inAccount(name, account)}</Text>
    </span>
  ),
};

function names<R>(label: string, of: (row: R) => string[], hide?: "narrow"): Column<R> {
  return { label, kind: "wrap", hide, cell: (row) => <Text>{of(row).filter(Boolean).join(", ") || "–"}</Text> };
}

const RATE_LIMIT = names<User | Role>(
  "Rate limit",
  ({ callsPerSecond, bytesPerSecond }) => [
    callsPerSecond ? `${count(callsPerSecond)} calls/s` : "",
    bytesPerSecond ? `${bytes(bytesPerSecond)}/s` : "",
  ],
  "narrow",
);

/** A button that shows a JSON policy. */
function Document({ title, text }: { title: string; text: string }) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="link" aria-label={`View ${title}`} onClick={() => setOpen(true)}>
        View JSON
      </button>
      {open && (
        <Dialog wide title={title} onClose={() => setOpen(false)}>
          <Code text={formatJson(text) ?? text} copy="Copy policy" />
        </Dialog>
      )}
    </>
  );
}

export function Users({ declared: { users, groups, keys } }: Props) {
  const keysOf = (name: string, account: string) => keys.filter((key) => key.user === name && key.account === account);
  return (
    <>
      <Listing<User>
        title="Users"
        rows={users}
        none="No users yet."
        columns={[
          NAME,
          names("Policies", (user) => user.policies),
          names("Groups", (user) => user.groups, "narrow"),
          names("Permissions boundary", (user) => [user.boundary], "narrow"),
          RATE_LIMIT,
          {
            label: "Access keys",
            kind: "number",
            hide: "narrow",
            cell: (user) => keysOf(user.name, user.account).length,
          },
        ]}
      />
      {groups.length > 0 && (
        <Listing<Group>
          title="Groups"
          rows={groups}
          none=""
          columns={[NAME, names("Policies", (group) => group.policies)]}
        />
      )}
    </>
  );
}

const when = (seconds: number, otherwise: string) =>
  seconds ? <Time millis={seconds * 1000} /> : <span class="muted">{otherwise}</span>;

export function Keys({ declared: { keys } }: Props) {
  return (
    <Listing<AccessKey>
      title="Access keys"
      rows={keys}
      none="No access keys yet."
      columns={[
        names("Access key ID", (key) => [key.id]),
        names("User", (key) => [inAccount(key.user || "Account owner", key.account)]),
        { label: "Status", cell: (key) => (key.disabled ? <Badge>Disabled</Badge> : <Badge tone="ok">Active</Badge>) },
        { label: "Created", hide: "narrow", cell: (key) => when(key.made, "–") },
        { label: "Last used", cell: (key) => when(key.lastUsed, "Never") },
      ]}
    />
  );
}

export function Roles({ declared: { roles, providers } }: Props) {
  return (
    <>
      <Listing<Role>
        title="Roles"
        rows={roles}
        none="No roles yet."
        columns={[
          NAME,
          names("Policies", (role) => role.policies),
          { label: "Maximum session", hide: "narrow", cell: (role) => duration(role.longestSeconds || 3600) },
          RATE_LIMIT,
          {
            label: "Trust policy",
            cell: (role) => <Document title={`Trust policy of ${role.name}`} text={role.trust} />,
          },
        ]}
      />
      {providers.length > 0 && (
        <Listing<IdentityProvider>
          title="OIDC identity providers"
          rows={providers}
          none=""
          columns={[
            names("Name", (provider) => [provider.name]),
            names("Issuer", (provider) => [provider.issuer]),
            names("Audiences", (provider) => provider.audiences, "narrow"),
          ]}
        />
      )}
    </>
  );
}

export function Policies({ declared: { policies, users, groups, roles } }: Props) {
  const holders = [...users, ...groups, ...roles];
  const attached = (name: string, account: string) =>
    holders.filter((holder) => holder.account === account && holder.policies.includes(name)).length;
  return (
    <Listing
      title="Policies"
      rows={policies}
      none="No custom policies yet. The built-in policies, such as TernSend, TernReceive and TernReadOnly, are always available."
      columns={[
        NAME,
        { label: "Attachments", kind: "number", cell: (policy) => attached(policy.name, policy.account) },
        { label: "Document", cell: (policy) => <Document title={`Policy ${policy.name}`} text={policy.document} /> },
      ]}
    />
  );
}
