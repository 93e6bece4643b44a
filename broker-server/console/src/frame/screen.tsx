// Which screen a path shows.
import { useErrorBoundary } from "preact/hooks";
import { asApiError, type GetOverviewResult } from "../api";
import { capitalized } from "../format";
import { Button, Card, Empty, ErrorNotice, lazy, Page } from "../parts";
import type { Poll } from "../poll";
import { accountHref, hrefWith } from "../route";
import { Overview } from "../screens/overview/overview";
import { Queue } from "../screens/queue/queue";
import { Queues } from "../screens/queues/queues";
import { accounts } from "../session";

const Topics = lazy(async () => (await import("../screens/topics/topics.lazy")).Topics);
const Topic = lazy(async () => (await import("../screens/topics/topics.lazy")).Topic);
const Push = lazy(async () => (await import("../screens/topics/topics.lazy")).Push);
const Streams = lazy(async () => (await import("../screens/streams/streams.lazy")).Streams);
const Stream = lazy(async () => (await import("../screens/streams/streams.lazy")).Stream);
const events = () => import("../screens/events/events.lazy");
const Schedules = lazy(async () => (await events()).Schedules);
const Schedule = lazy(async () => (await events()).Schedule);
const Buses = lazy(async () => (await events()).Buses);
const Bus = lazy(async () => (await events()).Bus);
const Rule = lazy(async () => (await events()).Rule);
const Alarms = lazy(async () => (await events()).Alarms);
const Alarm = lazy(async () => (await events()).Alarm);
const Connectors = lazy(async () => (await import("../screens/connectors/connectors.lazy")).Connectors);
const Topology = lazy(async () => (await import("../screens/topology/topology.lazy")).Topology);
const Access = lazy(async () => (await import("../screens/access/access.lazy")).Access);
const Accounts = lazy(async () => (await import("../screens/accounts/accounts.lazy")).Accounts);
const Links = lazy(async () => (await import("../screens/links/links.lazy")).Links);
const Trace = lazy(async () => (await import("../screens/trace/trace.lazy")).Trace);
const Audit = lazy(async () => (await import("../screens/on-call/on-call.lazy")).Audit);
const DeletedQueues = lazy(async () => (await import("../screens/on-call/on-call.lazy")).DeletedQueues);
const Cluster = lazy(async () => (await import("../screens/cluster/cluster.lazy")).Cluster);

/** These screens show the whole cluster, and would be mistaken for the account that an operator works in. */
const OF_CLUSTER = ["accounts", "cluster", "links", "access"];

export function Screen({ path: [place, name, tab], overview }: { path: string[]; overview: Poll<GetOverviewResult> }) {
  const [thrown, retry] = useErrorBoundary((error) => reportError(error));
  if (thrown)
    return (
      <Page title="Something went wrong">
        <ErrorNotice error={asApiError(thrown)} retry={retry} />
      </Page>
    );
  if (accounts.visited && place && OF_CLUSTER.includes(place))
    return (
      <Page title={capitalized(place)}>
        <Card>
          <Empty
            icon="cluster"
            title="This page is about the whole cluster"
            actions={<Button href={accountHref("", hrefWith({}))}>Open it in your own account</Button>}
          />
        </Card>
      </Page>
    );
  switch (place) {
    case undefined:
      return <Overview poll={overview} />;
    case "queues":
      return name ? <Queue name={name} tab={tab} /> : <Queues totals={overview.data?.totals} />;
    case "deleted-queues":
      return <DeletedQueues />;
    case "audit":
      return <Audit />;
    case "topics":
      return name ? <Topic name={name} tab={tab} /> : <Topics />;
    case "push":
      return <Push />;
    case "streams":
      return name ? <Stream name={name} tab={tab} /> : <Streams />;
    case "schedules":
      return name && tab ? <Schedule group={name} name={tab} /> : <Schedules group={name} />;
    case "buses":
      if (!name) return <Buses />;
      return tab ? <Rule bus={name} name={tab} /> : <Bus name={name} />;
    case "alarms":
      return name ? <Alarm name={name} /> : <Alarms />;
    case "connectors":
      return <Connectors arn={name} name={tab} />;
    case "topology":
      return <Topology overview={overview.data} />;
    case "cluster":
      return <Cluster />;
    case "accounts":
      return <Accounts />;
    case "links":
      return <Links />;
    case "trace":
      return <Trace id={name} totals={overview.data?.totals} />;
    case "access":
      return <Access tab={name} />;
    default:
      return (
        <Page title="Not found">
          <Card>
            <Empty
              icon="search"
              title="This page does not exist"
              actions={<Button href="#/">Go to the overview</Button>}
            />
          </Card>
        </Page>
      );
  }
}
