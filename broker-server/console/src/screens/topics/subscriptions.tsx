// The subscriptions of a topic, how their deliveries stand, and what can be done with each.

import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useAct } from "../../act";
import { call, type SubscriptionFigures } from "../../api";
import { ago, dateTime, plural, visible } from "../../format";
import {
  ActDialog,
  Badge,
  Button,
  Count,
  copy,
  Empty,
  ErrorNotice,
  Menu,
  MenuItem,
  Status,
  Table,
  Text,
  TextField,
  Time,
} from "../../parts";
import { queueHref } from "../../route";
import { type May, useMay } from "../../session";
import { PauseDialog, ResumeDialog } from "../on-call/pause";
import { FilterDialog } from "./filter";
import { enable } from "./push";
import { ReplayDialog } from "./replay";
import { EditDialog } from "./subscribe";
import { ownQueue, shortName } from "./trial";

export const ACTIONS = [
  "sns:Publish",
  "sns:Subscribe",
  "sns:Unsubscribe",
  "sns:DeleteTopic",
  "sns:PauseSubscription",
  "sns:ReadArchive",
  "sns:GetTopicAttributes",
  "sns:SetTopicAttributes",
  "sns:GetSubscriptionAttributes",
  "sns:SetSubscriptionAttributes",
] as const;

type Act = "edit" | "filter" | "confirm" | "replay" | "pause" | "remove";
type Of = { row: SubscriptionFigures };
interface Rights {
  may: May<(typeof ACTIONS)[number]>;
  archivedSince?: string;
}

function Target({ row }: Of) {
  const queue = ownQueue(row.endpoint);
  return (
    <div class="topic-target">
      <Badge>{row.protocol}</Badge>
      {queue && !row.queueGone ? (
        <a class="name" href={queueHref(queue)}>
          <Text>{queue}</Text>
        </a>
      ) : (
        <span class="name">
          <Text>{shortName(row.endpoint)}</Text>
        </span>
      )}
      <div class="topic-state">
        {row.filter && (
          <p class="hint only-narrow">
            <Text>{row.filter}</Text>
          </p>
        )}
        <State row={row} />
      </div>
    </div>
  );
}

function DisabledDevice({ row }: Of) {
  const { run, busy, error } = useAct();
  const mayEnable = useMay(row.endpoint, ["sns:SetEndpointAttributes"])("sns:SetEndpointAttributes");
  return (
    <>
      <div class="row">
        <Status severity="LOOK">The device is disabled, so it gets no messages</Status>
        {mayEnable && (
          <Button small busy={busy} onClick={() => run(() => enable(row.endpoint))}>
            Enable device
          </Button>
        )}
      </div>
      <ErrorNotice error={error} />
    </>
  );
}

function State({ row }: Of) {
  if (row.deviceGone) return <Status severity="LOOK">The device does not exist, so it gets no messages</Status>;
  if (row.deviceDisabled) return <DisabledDevice row={row} />;
  if (row.queueGone)
    return (
      <Status severity="BAD">
        The queue does not exist
        {row.denied || (row.deadLetterQueue && !row.deadLetterQueueGone) ? "" : ", so its messages are lost"}
      </Status>
    );
  if (row.unconfirmed) return <Status severity="LOOK">Pending confirmation: no messages are delivered yet</Status>;
  if (row.pause)
    return (
      <Status severity="LOOK">
        Paused{row.pause.untilMillis > 0 && ` until ${dateTime(row.pause.untilMillis)}`}: its deliveries wait
      </Status>
    );
  if (!row.lastFailure) return null;
  const words = <Text>{row.lastFailureDetail || row.lastFailure}</Text>;
  const next = row.nextTryMillis;
  if (!row.failing)
    return (
      <p class="hint">
        Recovered. Last failed <Time millis={row.lastFailureMillis} />: {words}
      </p>
    );
  return (
    <Status severity="LOOK">
      Failed <Time millis={row.lastFailureMillis} />: {words}
      {next > 0 && (
        <span class="topic-next muted">
          Next retry <Time millis={next}>{next - Date.now() < 1000 ? "now" : ago(next)}</Time>
        </span>
      )}
    </Status>
  );
}

const NONE = <span class="muted">–</span>;

function DeadLetters({ row: { deadLetterQueue: name, deadLetterQueueGone } }: Of) {
  if (!name) return NONE;
  if (deadLetterQueueGone)
    return (
      <Status severity="BAD">
        <Text>{name}</Text> does not exist
      </Status>
    );
  return name.includes(":") ? (
    <Text>{name}</Text>
  ) : (
    <a href={queueHref(name)}>
      <Text>{name}</Text>
    </a>
  );
}

function Acts({ row, may, archivedSince, open }: Of & Rights & { open(act: Act): void }) {
  const changes = may("sns:SetSubscriptionAttributes");
  return (
    <Menu label={`Actions for ${visible(shortName(row.endpoint))}`} icon="more">
      {changes && !row.denied && (
        <MenuItem icon="edit" onClick={() => open("edit")}>
          Edit subscription
        </MenuItem>
      )}
      {may("sns:GetSubscriptionAttributes") && (
        <MenuItem icon="filter" onClick={() => open("filter")}>
          {changes ? "Edit filter policy" : "Test filter policy"}
        </MenuItem>
      )}
      {row.unconfirmed && may("sns:Subscribe") && (
        <MenuItem icon="refresh" onClick={() => open("confirm")}>
          Request confirmation
        </MenuItem>
      )}
      {archivedSince && changes && (
        <MenuItem icon="redrive" onClick={() => open("replay")}>
          Replay the archive
        </MenuItem>
      )}
      {row.protocol !== "sqs" && !row.unconfirmed && !row.member && may("sns:PauseSubscription") && (
        <MenuItem icon={row.pause ? "play" : "pause"} onClick={() => open("pause")}>
          {row.pause ? "Resume deliveries" : "Pause deliveries"}
        </MenuItem>
      )}
      <MenuItem icon="copy" onClick={() => copy(row.arn)}>
        Copy ARN
      </MenuItem>
      {may("sns:Unsubscribe") && (
        <MenuItem icon="trash" danger onClick={() => open("remove")}>
          Unsubscribe
        </MenuItem>
      )}
    </Menu>
  );
}

export function Subscriptions({
  topicArn,
  rows,
  ...rights
}: Rights & { topicArn: string; rows: SubscriptionFigures[] }) {
  const [chosen, setChosen] = useState<Of & { act: Act }>();
  const dialog = chosen && {
    row: chosen.row,
    arn: chosen.row.arn,
    to: visible(shortName(chosen.row.endpoint)),
    onClose: () => setChosen(undefined),
  };
  // The members of a list each have their own settings.
  const setting = (cell: (row: SubscriptionFigures) => ComponentChildren) => (row: SubscriptionFigures) =>
    row.subscribers ? <span class="muted">per subscriber</span> : row.denied ? <Count value={undefined} /> : cell(row);
  const filter = (row: SubscriptionFigures) =>
    !row.arn || !rights.may("sns:GetSubscriptionAttributes") ? (
      <Text>{row.filter || "all messages"}</Text>
    ) : (
      <button
        type="button"
        class={row.filter ? "link" : "link muted"}
        onClick={() => setChosen({ row, act: "filter" })}
      >
        <Text>{row.filter || "all messages"}</Text>
      </button>
    );
  return (
    <div class="topic-subscriptions">
      <Table
        label="Subscriptions"
        rows={rows}
        rowKey={(row) => row.arn || row.protocol + row.endpoint}
        empty={
          <Empty icon="topic" title="No subscriptions">
            Published messages are discarded until you subscribe a queue or an endpoint.
          </Empty>
        }
        columns={[
          { label: "Endpoint", kind: "wrap", cell: (row) => <Target row={row} /> },
          { label: "Filter", kind: "wrap", hide: "narrow", cell: setting(filter) },
          {
            label: "Raw delivery",
            hide: "medium",
            cell: setting((row) => (row.raw ? "yes" : <span class="muted">no</span>)),
          },
          {
            label: "Dead-letter queue",
            kind: "wrap",
            hide: "narrow",
            cell: setting((row) => <DeadLetters row={row} />),
          },
          {
            label: "Pending",
            kind: "number",
            cell: (row) =>
              row.protocol === "sqs" || row.unconfirmed || row.member ? NONE : <Count value={row.waiting} />,
          },
          {
            label: "Actions",
            kind: "actions",
            cell: (row) => row.arn && <Acts row={row} {...rights} open={(act) => setChosen({ row, act })} />,
          },
        ]}
      />
      {dialog &&
        {
          edit: <EditDialog {...dialog} />,
          filter: <FilterDialog {...dialog} />,
          confirm: <AskAgain {...dialog} topicArn={topicArn} />,
          replay: <ReplayDialog {...dialog} since={rights.archivedSince ?? ""} />,
          pause: <Pausing {...dialog} />,
          remove: <Unsubscribe {...dialog} />,
        }[chosen.act]}
    </div>
  );
}

type DialogProps = Of & { to: string; onClose(): void };
const HIDDEN_PASSWORD = ":****@";

/** Subscribing the same endpoint again is how SNS asks again. */
function AskAgain({ topicArn, row, to, onClose }: DialogProps & { topicArn: string }) {
  const [password, setPassword] = useState("");
  async function ask() {
    await call("Subscribe", {
      TopicArn: topicArn,
      Protocol: row.protocol,
      Endpoint: row.endpoint.replace(HIDDEN_PASSWORD, () => `:${password}@`),
    });
    return `Sent a confirmation request to ${to}.`;
  }
  return (
    <ActDialog title="Request confirmation" button="Send request" act={ask} onClose={onClose}>
      <p>
        <b>{to}</b> receives a new confirmation link. If it does not arrive, check the node's log. Private addresses
        must be listed in <code>--delivery-allow</code>.
      </p>
      {row.endpoint.includes(HIDDEN_PASSWORD) && (
        <TextField
          label="Password"
          hint="Enter the password exactly as it appears in the URL. A different password creates a second subscription."
          type="password"
          required
          value={password}
          onChange={setPassword}
        />
      )}
    </ActDialog>
  );
}

function Pausing({ row, to, onClose }: DialogProps) {
  const Dialog = row.pause ? ResumeDialog : PauseDialog;
  return (
    <Dialog
      name={to}
      write={(change) => call("PauseSubscription", { subscriptionArn: row.arn, ...change })}
      onClose={onClose}
    >
      {row.pause
        ? "The waiting deliveries are sent at once."
        : "Deliveries wait for up to 25 days, and use up no retries."}
    </Dialog>
  );
}

function Unsubscribe({ row, to, onClose }: DialogProps) {
  async function remove() {
    await call("Unsubscribe", { SubscriptionArn: row.arn });
    return `Unsubscribed ${to}.`;
  }
  return (
    <ActDialog danger title="Unsubscribe" button={`Unsubscribe ${to}`} act={remove} onClose={onClose}>
      <p>
        <b>{to}</b> will no longer receive messages from this topic.
        {!!row.waiting && ` This drops ${plural(row.waiting, "pending delivery", "pending deliveries")}.`}
      </p>
    </ActDialog>
  );
}
