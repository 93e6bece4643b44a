// The links to remotes with their state, and the remotes. A link can be paused and resumed.
import { useAct } from "../../act";
import { call, type LinkStatus, type Remote } from "../../api";
import { count, sentence } from "../../format";
import { Button, Card, type Column, Count, Empty, ErrorNotice, Loaded, Page, Status, Table, Text } from "../../parts";
import { usePoll } from "../../poll";
import { accountHref, queueHref } from "../../route";
import { nameOf, useMay } from "../../session";

const STATES = {
  RUNNING: ["WELL", "Running"],
  PAUSED: ["LOOK", "Paused"],
  UNKNOWN: ["LOOK", "Unknown"],
  FAILING: ["BAD", "Failing"],
  REJECTING: ["BAD", "Rejecting"],
  LOOP: ["BAD", "Loop"],
} as const;
const REMOTES_EVERY_MILLIS = 30_000;

function End({ link, isSource }: LinkStatus & { isSource: boolean }) {
  if (!link) return null;
  if (isSource === (link.kind === "PULL")) return <Text>{`${link.remote}/${nameOf(link.remoteQueue)}`}</Text>;
  const queue = queueHref(link.queue);
  return <a href={link.account ? accountHref(link.account, queue) : queue}>{link.queue}</a>;
}

function State({ state, problem }: LinkStatus) {
  const [severity, word] = STATES[state];
  return (
    <>
      <Status severity={severity}>{word}</Status>
      {problem && <p class="hint">{sentence(problem)}</p>}
    </>
  );
}

const LINKS: Column<LinkStatus>[] = [
  { label: "Name", kind: "wrap", hide: "medium", cell: ({ link }) => <Text>{link?.name ?? ""}</Text> },
  { label: "From", kind: "wrap", cell: (status) => <End {...status} isSource /> },
  { label: "To", kind: "wrap", cell: (status) => <End {...status} isSource={false} /> },
  { label: "State", kind: "wrap", cell: (status) => <State {...status} /> },
  { label: "Backlog", kind: "number", hide: "narrow", cell: ({ backlog }) => <Count value={backlog} /> },
  { label: "Moved", kind: "number", hide: "narrow", cell: ({ moved }) => <Count value={moved} /> },
];

const REMOTES: Column<Remote>[] = [
  { label: "Name", cell: ({ name }) => <Text>{name}</Text> },
  { label: "Addresses", kind: "wrap", cell: ({ urls }) => <Text>{urls.join(", ")}</Text> },
  { label: "Region", hide: "narrow", cell: ({ region }) => <Text>{region}</Text> },
  { label: "Access key", hide: "medium", cell: ({ accessKeyId }) => <Text>{accessKeyId || "None"}</Text> },
  {
    label: "Queues for topics",
    kind: "wrap",
    hide: "narrow",
    cell: ({ queueArns }) => <Text>{queueArns.join(", ") || "None"}</Text>,
  },
];

export function Links() {
  const poll = usePoll("ListLinks", {});
  const remotes = usePoll("ListRemotes", {}, { everyMillis: REMOTES_EVERY_MILLIS }).data?.remotes ?? [];
  const mayUpdate = useMay("", ["tern:UpdateLink"])("tern:UpdateLink");
  const { run, busy, error } = useAct();
  const toggle: Column<LinkStatus> = {
    label: "Actions",
    kind: "actions",
    cell: ({ link }) => {
      if (!link) return null;
      const { name, paused } = link;
      const update = async () => {
        await call("UpdateLink", { name, paused: !paused });
        return `Link ${name} is ${paused ? "resumed" : "paused"}.`;
      };
      const label = `${paused ? "Resume" : "Pause"} ${name}`;
      return (
        <Button small icon={paused ? "play" : "pause"} label={label} disabled={busy} onClick={() => run(update)} />
      );
    },
  };
  const empty = (
    <Empty icon="link" title="No links yet">
      A link moves messages between a queue of this cluster and a queue of AWS or of another cluster.
    </Empty>
  );
  return (
    <Page title="Links" about={poll.data && count(poll.data.links.length)}>
      <ErrorNotice error={error} />
      <Loaded poll={poll}>
        {({ links }) => (
          <Card flush>
            <Table
              label="Links"
              columns={[...LINKS, mayUpdate && toggle]}
              rows={links}
              rowKey={({ link }) => link?.name ?? ""}
              empty={empty}
            />
          </Card>
        )}
      </Loaded>
      {remotes.length > 0 && (
        <Card flush title="Remotes">
          <Table label="Remotes" columns={REMOTES} rows={remotes} rowKey={({ name }) => name} />
        </Card>
      )}
      <p class="hint">
        To create or delete remotes and links, use <code>tern remote</code> and <code>tern link</code>.
      </p>
    </Page>
  );
}
