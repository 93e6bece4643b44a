// What moves data into and out of the cluster: all connectors by type, and one resource of any type.
import { useLayoutEffect } from "preact/hooks";
import type { ResourceSummary } from "../../api";
import { capitalized, count } from "../../format";
import {
  Button,
  Card,
  Empty,
  Fact,
  Facts,
  Loaded,
  PAGE_ROWS,
  Page,
  Pager,
  SearchField,
  Status,
  Text,
  Time,
} from "../../parts";
import { usePoll } from "../../poll";
import { go, href, pageOf, setParams, topologyHref, useRoute } from "../../route";
import { nameOf } from "../../session";
import { endOf } from "./model";
import { Counts, Failures } from "./status";
import { ConnectorTable, named, unlessDenied } from "./table";

export { Readers } from "./table";

const PARENT = { label: "Connectors", href: "#/connectors" };

function All({ name = "" }: { name?: string }) {
  const { params } = useRoute();
  const [find, page] = [params.find ?? name, pageOf(params.page)];
  const poll = usePoll("ListResources", { connectorsOnly: true, contains: find.trim(), page }, { keep: true });
  const search = (text: string) =>
    name ? go(href(["connectors"], { find: text })) : setParams({ find: text, page: 0 }, "replace");
  return (
    <Page title="Connectors" about={poll.data && count(poll.data.matching)}>
      <div class="row">
        <SearchField label="Search by name" value={find} onChange={search} />
      </div>
      <Loaded poll={poll}>
        {({ resources, types, matching }) => (
          <>
            {types.map(({ type, noun }) => (
              <ConnectorTable
                key={type}
                title={`${capitalized(noun)}s`}
                rows={resources.filter((each) => each.type === type)}
              />
            ))}
            {matching === 0 && (
              <Card>
                {unlessDenied(
                  types,
                  "connector",
                  <Empty icon="connector" title={find ? "No results" : "No connectors"}>
                    A connector, such as a delivery stream or a webhook, moves data into or out of the cluster.
                  </Empty>,
                )}
              </Card>
            )}
            {(matching > PAGE_ROWS || page > 0) && (
              <Pager page={page} total={matching} onChange={(next) => setParams({ page: next })} />
            )}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Details({ resource }: { resource: ResourceSummary }) {
  const { arn, source, targets, failureTarget, details, status } = resource;
  const ends = { Source: [source], Destination: targets, "On failure": [failureTarget] };
  return (
    <>
      <Counts resource={resource} />
      <Failures failures={status?.failures} item={resource.item} />
      <Card title="Details">
        <Facts>
          {status?.lastError && (
            <Fact label="Last error">
              <Text>{status.lastError}</Text>
              <p class="hint">{status.lastErrorMillis > 0 && <Time millis={status.lastErrorMillis} />}</p>
            </Fact>
          )}
          {Object.entries(ends).map(
            ([label, addresses]) =>
              addresses[0] && (
                <Fact key={label} label={label}>
                  {addresses.map(named)}
                </Fact>
              ),
          )}
          {!!status?.lastDeliveryMillis && (
            <Fact label="Last delivery">
              <Time millis={status.lastDeliveryMillis} />
            </Fact>
          )}
          {Object.entries({ Reason: status?.reason !== status?.lastError && status?.reason, ...details, ARN: arn }).map(
            ([label, text]) =>
              text && (
                <Fact key={label} label={label}>
                  <Text>{text}</Text>
                </Fact>
              ),
          )}
        </Facts>
      </Card>
    </>
  );
}

function One({ arn }: { arn: string }) {
  const poll = usePoll("ListResources", { arn });
  const found = poll.data?.resources[0];
  const about = found && (
    <>
      {capitalized(found.noun)}
      {found.status && <Status severity={found.status.severity}>{found.status.state}</Status>}
    </>
  );
  const missing = (
    <Card>
      <Empty icon="search" title="Resource not found" actions={<Button href={PARENT.href}>Show all</Button>}>
        It may have been deleted, or the link may be for another cluster or account.
      </Empty>
    </Card>
  );
  const actions = found?.status && (
    <Button icon="topology" href={topologyHref(arn)}>
      Show in topology
    </Button>
  );
  return (
    <Page title={found?.name ?? nameOf(arn)} parent={found?.status && PARENT} about={about} actions={actions}>
      <Loaded poll={poll}>{() => (found ? <Details resource={found} /> : missing)}</Loaded>
    </Page>
  );
}

/** Links of earlier releases keep working: a kind and a name lead to a search, and an ARN to its own page. */
export function Connectors({ arn, name }: { arn?: string; name?: string }) {
  const ownPage = arn && endOf(arn).href;
  useLayoutEffect(() => void (ownPage && go(ownPage, "replace")), [ownPage]);
  if (ownPage) return null;
  return arn?.startsWith("arn:") ? <One arn={arn} /> : <All name={name} />;
}
