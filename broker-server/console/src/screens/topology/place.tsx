// One place, and the words of a link.

import type { Link, Place } from "../../api";
import { count, visible } from "../../format";
import { Count, classes, Icon, Rate, Status, TONES } from "../../parts";
import { hrefWith, topicHref } from "../../route";
import { endOf, resourceHref } from "../connectors/model";

const iconOf = ({ kind, arn }: Place) => (kind === "ENDPOINT" || kind === "EXTERNAL" ? "link" : endOf(arn).icon);

/** Where a long name may go on in the next line, beside hyphens. */
const BREAKS = /(?<=\w[/_@])|(?<=[a-z])(?=[A-Z])/;

export const wordsOf = (link: Link) => (link.denied ? "filter hidden" : link.label || "all messages");

export const nothingAfter = (source?: Place) => (source?.kind === "TOPIC" ? "No subscriptions" : "No targets");

/** An endpoint has no neighbourhood; the page of its topic tells how its deliveries stand. */
export function hrefOf({ kind, arn }: Place, topic?: Place) {
  if (kind === "ENDPOINT") return topicHref(topic?.name ?? "");
  if (kind === "CONNECTOR") return resourceHref(arn);
  return arn ? hrefWith({ around: arn, find: "" }) : undefined;
}

export function Figure({ place }: { place: Place }) {
  if (place.gone) return <>missing</>;
  // A connector counts its backlog. A bare 0 would read as if it had delivered nothing.
  if (place.kind === "CONNECTOR") return place.count ? <>{count(place.count)} waiting</> : null;
  if (place.count === undefined && (place.noun || place.kind === "EXTERNAL")) return null;
  return place.kind === "TOPIC" ? <Rate perMinute={place.count} /> : <Count value={place.count} />;
}

interface BoxProps {
  place: Place;
  topic?: Place;
  feeders?: number;
  current?: boolean;
  /** A line joins it to the row above, so it is shown only where there is no room for lines. */
  joined?: boolean;
}

export function Box({ place, topic, feeders = 0, current, joined }: BoxProps) {
  const well = place.severity === "WELL";
  return (
    <a
      class={classes(
        "topo-box",
        `topo-${place.kind.toLowerCase()}`,
        !well && TONES[place.severity],
        place.gone && "topo-gone",
        joined && "topo-joined",
      )}
      href={hrefOf(place, topic)}
      title={visible([place.name, place.note || place.noun].filter(Boolean).join(": "))}
      aria-current={current || undefined}
    >
      {!well && <Status severity={place.severity} />}
      {(well || place.kind === "CONNECTOR") && <Icon name={iconOf(place)} />}
      <span class="topo-name">
        <bdi>
          {visible(place.name)
            .split(BREAKS)
            .flatMap((piece, at) => [piece, <wbr key={at} />])}
        </bdi>
      </span>
      {feeders > 1 && (
        <span class="topo-shared" title={`Receives messages from ${feeders} sources`}>
          ×{feeders}
        </span>
      )}
      <span class="topo-figure">
        <Figure place={place} />
      </span>
    </a>
  );
}
