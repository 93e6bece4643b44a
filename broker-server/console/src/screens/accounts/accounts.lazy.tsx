// The accounts, with their most urgent problems and what they use of their limits. A name leads into its account.
import { type AccountFigures, call } from "../../api";
import { bytes, count, plural, rate } from "../../format";
import {
  Badge,
  Card,
  type Column,
  Count,
  Empty,
  Loaded,
  Notice,
  PAGE_ROWS,
  Page,
  Progress,
  pager,
  SearchField,
  Status,
  Table,
  Text,
} from "../../parts";
import { useLoad } from "../../poll";
import { accountHref, pageOf, setParams, useRoute } from "../../route";
import { session } from "../../session";

/** The answer has every account, and its rates are averages of a minute. */
const EVERY_MILLIS = 15_000;
const NEAR_LIMIT = 0.8;
const URGENCY = { BAD: 0, LOOK: 1, WELL: 2 };

type Row = AccountFigures & { id: string; name: string };

async function load(signal: AbortSignal) {
  const all = await call("ListAccounts", {}, signal);
  while (all.next) {
    const page = await call("ListAccounts", { after: all.next }, signal);
    all.accounts.push(...page.accounts);
    all.incomplete ||= page.incomplete;
    all.next = page.next;
  }
  const rows = all.accounts
    .map((each): Row => ({ ...each, id: each.account?.id ?? "", name: each.account?.name ?? "" }))
    .sort((a, b) => URGENCY[a.severity] - URGENCY[b.severity] || (a.name || a.id).localeCompare(b.name || b.id));
  return { ...all, rows };
}

const USAGE: [label: string, of: (row: Row) => [used: number, limit?: number], format: (value: number) => string][] = [
  ["Resources", (row) => [row.resources, row.account?.maxResources], count],
  ["Queue size", (row) => [row.queueBytes, row.account?.maxBytes], bytes],
  ["Stream size", (row) => [row.streamBytes, row.account?.maxStreamBytes], bytes],
  ["Calls/s", (row) => [row.recentRequests / 60, row.account?.callsPerSecond], (value) => rate(value * 60)],
  ["Bytes/s", (row) => [row.recentRequestBytes / 60, row.account?.bytesPerSecond], bytes],
];

const COLUMNS: Column<Row>[] = [
  { label: "Account", kind: "wrap", cell: (row) => <Name row={row} /> },
  ...USAGE.map(
    ([label, of, format]): Column<Row> => ({
      label,
      kind: "number",
      cell(row) {
        const [used, limit] = of(row);
        if (!limit) return <Count value={used} format={format} />;
        const tone = used >= NEAR_LIMIT * limit ? "warn" : undefined;
        return (
          <>
            <p>
              {format(used)} <span class="muted">of {format(limit)}</span>
            </p>
            <Progress label={label} value={used} max={limit} tone={tone} />
          </>
        );
      },
    }),
  ),
  { label: "Requests", kind: "number", cell: (row) => <Count value={row.requests} /> },
  {
    label: "Throttled",
    kind: "number",
    cell: ({ throttled, recentThrottled }) => (
      <>
        <Count value={throttled} />
        {recentThrottled > 0 && <p class="hint">{count(recentThrottled)} last minute</p>}
      </>
    ),
  },
];

function Name({ row: { id, name, severity, sentence, queues, messages, removed } }: { row: Row }) {
  const isHome = id === session.account;
  const label = <Text>{name || id}</Text>;
  return (
    <div class="overview-why accounts-name">
      <Status severity={severity} />
      <div>
        {/* A removed account can be opened only while it has queues. */}
        {removed && !queues ? (
          label
        ) : (
          <a class="name" href={isHome ? "#/" : accountHref(id)}>
            {label}
          </a>
        )}{" "}
        {isHome && <Badge>Yours</Badge>} {removed && <Badge>Not declared</Badge>}
        <p class="hint">
          {name && `${id} · `}
          {plural(queues, "queue")}, {plural(messages, "message")}
        </p>
        <p class="muted">
          <Text>{sentence}</Text>
        </p>
      </div>
    </div>
  );
}

export function Accounts() {
  const { params } = useRoute();
  const poll = useLoad("accounts", load, { everyMillis: EVERY_MILLIS });
  const page = pageOf(params.page);
  const find = params.find?.trim().toLowerCase() ?? "";
  const found = poll.data?.rows.filter(({ id, name }) => `${id} ${name}`.toLowerCase().includes(find)) ?? [];
  return (
    <Page title="Accounts" about={poll.data && count(found.length)}>
      <div class="row">
        <SearchField
          label="Search by name or ID"
          value={params.find ?? ""}
          onChange={(typed) => setParams({ find: typed, page: 0 }, "replace")}
        />
      </div>
      <Loaded poll={poll}>
        {({ countsCalls, incomplete }) => (
          <>
            {incomplete && <Notice tone="warn">A partition is not responding, so some figures are too low.</Notice>}
            {!countsCalls && <Notice>Calls are counted and limited only while authentication is required.</Notice>}
            <Card flush footer={pager(page, found.length)}>
              <div class="overview-list">
                <Table
                  label="Accounts"
                  columns={COLUMNS}
                  rows={found.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS)}
                  rowKey={({ id }) => id}
                  empty={<Empty icon="search" title="No matching accounts" />}
                />
              </div>
            </Card>
          </>
        )}
      </Loaded>
      <p class="hint">
        Rates are averages of the last minute. Requests and throttled requests are totals that never restart. To set{" "}
        <a href="manual/#/docs/operation/teams">an account's limits</a>, use <code>tern access apply</code>.
      </p>
    </Page>
  );
}
