// Redrives, moves or deletes all messages that match a search, in all parts of the queue.
import { useEffect, useState } from "preact/hooks";
import { type ApiError, asApiError, call, type QueueFigures } from "../../api";
import { count, plural } from "../../format";
import { ActDialog, Checkbox, Choice, ErrorNotice, Notice, QueueField, Text } from "../../parts";
import { queueUrl } from "../../session";
import { isFifo } from "../queue/attributes";
import { canRedrive, RateField, useBatches } from "../queue/redrive";

const ACTS = [
  ["redrive", "Redrive"],
  ["move", "Move"],
  ["delete", "Delete"],
] as const;

interface Tally {
  matches: number;
  lookedAt: number;
  ended?: "whole" | "incomplete";
  error?: ApiError;
}

/** The dry run. */
function useTally(name: string, contains: string): Tally {
  const [shown, setShown] = useState<Tally>({ matches: 0, lookedAt: 0 });
  async function tally(signal: AbortSignal) {
    const sum: Tally = { matches: 0, lookedAt: 0 };
    let incomplete = false;
    for (let part = 0, parts = 1; part < parts; part++) {
      let beyond = 0;
      do {
        const request = { queueUrl: queueUrl(name), part, beyond, contains, countOnly: true };
        const page = await call("BrowseMessages", request, signal);
        sum.matches += page.matches;
        sum.lookedAt += page.lookedAt;
        incomplete ||= page.incomplete;
        [parts, beyond] = [page.parts, page.next];
        setShown({ ...sum });
      } while (beyond > 0);
    }
    setShown({ ...sum, ended: incomplete ? "incomplete" : "whole" });
  }
  useEffect(() => {
    const stop = new AbortController();
    tally(stop.signal).catch((thrown) => setShown((old) => ({ ...old, error: asApiError(thrown) })));
    return () => stop.abort();
  }, [name, contains]);
  return shown;
}

interface Props {
  name: string;
  search: string;
  figures?: QueueFigures;
  onClose(): void;
}

export function MatchesDialog({ name, search, figures, onClose }: Props) {
  const [kind, setKind] = useState<(typeof ACTS)[number][0]>(canRedrive(figures) ? "redrive" : "move");
  const [other, setOther] = useState("");
  const [perSecond, setPerSecond] = useState("");
  const [inFlight, setInFlight] = useState(false);
  const { matches, lookedAt, ended, error } = useTally(name, search);
  const batches = useBatches(name, search);
  const inBatches = kind === "redrive" && figures?.forSubscriptions;
  const many = plural(matches, "message");
  async function act() {
    if (inBatches) return batches.run("source", Number(perSecond));
    await call("MoveMatches", {
      queueUrl: queueUrl(name),
      where: search,
      to: { redrive: "source", move: queueUrl(other), delete: "nowhere" }[kind],
      perSecond: Number(perSecond),
      inFlight: inFlight && kind !== "redrive",
    });
    return `Started to ${kind} ${many}.`;
  }
  const button = {
    redrive: `Redrive ${many}`,
    move: `Move ${many}${other && ` to ${other}`}`,
    delete: `Permanently delete ${many}`,
  }[kind];
  return (
    <ActDialog
      title={`All matches in ${name}`}
      button={button}
      danger={kind === "delete"}
      disabled={ended !== "whole" || matches === 0 || (kind === "move" && !other)}
      act={act}
      onClose={onClose}
    >
      <p>
        {ended ? "" : "Counting… "}
        <strong>
          {count(matches)} of {plural(lookedAt, "message")}
        </strong>{" "}
        match{" "}
        <code>
          <Text>{search}</Text>
        </code>
        .
      </p>
      <ErrorNotice error={error} />
      {ended === "incomplete" && (
        <Notice tone="warn">The count stopped at a long run of deleted messages. Try again in a few minutes.</Notice>
      )}
      <Choice
        label="Action"
        options={ACTS.filter(([each]) => each !== "redrive" || canRedrive(figures))}
        value={kind}
        onChange={setKind}
      />
      {kind === "move" && (
        <QueueField
          label="Destination queue"
          fits={(each) => each !== name && isFifo(each) === isFifo(name)}
          value={other}
          onChange={(typed) => setOther(typed.trim())}
        />
      )}
      <RateField value={perSecond} onChange={setPerSecond} />
      {kind !== "redrive" && (
        <Checkbox
          label="Include messages in flight"
          hint="A consumer may still be processing them."
          value={inFlight}
          onChange={setInFlight}
        />
      )}
      {inBatches ? (
        batches.shown
      ) : (
        <p class="muted">
          The cluster does this in the background, also to matches that arrive before you confirm. You can watch and
          stop it on this page.
        </p>
      )}
    </ActDialog>
  );
}
