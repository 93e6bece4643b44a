// Who has recently received from a queue or sent to it.
import type { QueueClient } from "../../api";
import { count } from "../../format";
import { Card, type Column, Table, Text, Time } from "../../parts";
import { session, useMay } from "../../session";

/** "user/worker" of "arn:aws:iam::000000000000:user/worker". Another account keeps its whole ARN. */
export const principalName = (arn: string) => arn.replace(new RegExp(`^arn:aws:(iam|sts)::${session.account}:`), "");

function Caller({ client: { principal, accessKey } }: { client: QueueClient }) {
  // Without authentication every key counts as the account's owner, which would mislead.
  if (!session.closed) return <Text>{accessKey || "anonymous"}</Text>;
  return (
    <>
      <Text>{principalName(principal)}</Text>
      <p class="hint">
        <Text>{accessKey}</Text>
      </p>
    </>
  );
}

export function Clients({ clients }: { clients: QueueClient[] }) {
  if (!useMay("", ["tern:DescribeAccess"])("tern:DescribeAccess")) return null;
  const columns: Column<QueueClient>[] = [
    { label: "Type", cell: ({ consumer }) => (consumer ? "Consumer" : "Producer") },
    { label: session.closed ? "Principal" : "Access key", kind: "wrap", cell: (client) => <Caller client={client} /> },
    { label: "Address", cell: ({ address }) => <Text>{address}</Text> },
    { label: "User agent", kind: "fill", hide: "medium", cell: ({ userAgent }) => <Text>{userAgent}</Text> },
    { label: "Node", hide: "narrow", cell: ({ node }) => <Text>{node}</Text> },
    { label: "Requests", kind: "number", hide: "narrow", cell: ({ requests }) => count(requests) },
    {
      label: "Last request",
      kind: "number",
      cell: ({ lastMillis }) => <Time millis={Math.min(lastMillis, Date.now())} />,
    },
  ];
  const keyOf = (client: QueueClient) =>
    [Number(!client.consumer), client.accessKey, client.address, client.node].join();
  return (
    <Card flush title="Recent consumers and producers" about="in the last 15 minutes">
      <Table
        label="Recent consumers and producers"
        columns={columns}
        rows={clients.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)))}
        rowKey={keyOf}
        empty={<p class="card-body muted">No outside clients. Topics and connectors are not listed here.</p>}
      />
    </Card>
  );
}
