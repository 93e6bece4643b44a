// The topology as a picture. It is ordinary text in a grid, with borders for lines: nothing is scaled or overlaps.
import type { ComponentChildren } from "preact";
import type { Place } from "../../api";
import { plural, visible } from "../../format";
import { classes, Icon, Status, Text } from "../../parts";
import { session } from "../../session";
import { type Group, type Joins, rank, rowsOf, type Way } from "./layout";
import { Box, hrefOf, nothingAfter, wordsOf } from "./place";

interface Scene {
  feeders: Map<Place | undefined, number>;
  focus?: Place;
  onFilter(way: Way): void;
}

/** Whether the end of a line goes on to the row above, and to the row below. */
type End = [up: boolean, down: boolean];

function Wire({
  from,
  to,
  looks,
  children,
}: {
  from?: End;
  to?: End;
  looks?: string | false;
  children?: ComponentChildren;
}) {
  const end = (side: string, at?: End) => (
    <span class={classes("topo-end", side, at?.[0] && "topo-up", at?.[1] && "topo-down")} />
  );
  return (
    <div class={classes("topo-wire", looks)}>
      {end("topo-from", from)}
      {children}
      <span class="topo-line" />
      {end("topo-to", to)}
    </div>
  );
}

function Filter({ way, scene }: { way: Way; scene: Scene }) {
  const { link } = way;
  if (!link) return null;
  if (link.label && way.target?.kind === "CONNECTOR")
    return (
      <a class="topo-label topo-filter" href={hrefOf(way.target)} title={visible(link.label)}>
        <Text>{link.label}</Text>
      </a>
    );
  if (link.kind === "CONNECTOR")
    return (
      <span class="topo-label">
        <Text>{link.label || way.target?.noun || way.topic?.noun || ""}</Text>
      </span>
    );
  if (link.denied || session.mode === "metrics" || !link.subscriptionArn)
    return (
      <span class="topo-label">
        <Text>{wordsOf(link)}</Text>
      </span>
    );
  return (
    <button
      type="button"
      class={classes("topo-label", link.label && "topo-filter")}
      title={visible(wordsOf(link))}
      onClick={() => scene.onFilter(way)}
    >
      <Text>{wordsOf(link)}</Text>
    </button>
  );
}

function Row({ way, up, down, scene }: { way: Way; up: Joins; down: Joins; scene: Scene }) {
  const { topic, target, exits } = way;
  const box = (place: Place, joined: boolean) => (
    <Box
      place={place}
      topic={topic}
      joined={joined}
      feeders={scene.feeders.get(place)}
      current={place === scene.focus}
    />
  );
  return (
    <li class="topo-row">
      <div class="topo-source">{topic ? box(topic, up.topic) : <span class="topo-note">Sent directly</span>}</div>
      {target ? (
        <Wire
          from={[up.topic, down.topic]}
          to={[up.target, down.target]}
          looks={classes(target.gone && "topo-broken", !topic && "topo-direct", way.link?.paused && "topo-paused")}
        >
          <Filter way={way} scene={scene} />
        </Wire>
      ) : (
        <span class="topo-note">{nothingAfter(topic)}</span>
      )}
      <div class="topo-target">{target && box(target, up.target)}</div>
      <div class={classes("topo-exits", up.target && "topo-passed", down.exit && "topo-through")}>
        {exits.map(({ label, paused, via, condition, place }, at) => (
          <div class="topo-exit" key={at}>
            <Wire
              from={[at > 0, at < exits.length - 1]}
              to={[up.exit, down.exit]}
              looks={classes((place.gone || via?.severity === "BAD") && "topo-broken", paused && "topo-paused")}
            >
              {via ? (
                <a
                  class="topo-label topo-filter"
                  href={hrefOf(via)}
                  title={visible([via.name, condition, via.note].filter(Boolean).join(": "))}
                >
                  {via.severity !== "WELL" && <Status severity={via.severity} />} {label || via.noun.split(" ").at(-1)}
                </a>
              ) : (
                label && (
                  <span
                    class="topo-label"
                    title={place.kind === "CONNECTOR" || paused ? visible(label) : `Dead letters: ${label}`}
                  >
                    {place.kind === "CONNECTOR" && !paused ? place.noun.split(" ").at(-1) : label.replace("after ", "")}
                  </span>
                )
              )}
            </Wire>
            <div>{box(place, up.exit)}</div>
          </div>
        ))}
      </div>
    </li>
  );
}

/** A whole group in one row. */
function Folded({ ways, onOpen }: { ways: Way[]; onOpen(): void }) {
  const topic = ways[0]?.topic;
  return (
    <li class="topo-row topo-folded">
      <div class="topo-source">{topic ? <Box place={topic} /> : <span class="topo-note">Sent directly</span>}</div>
      <Wire looks={!topic && "topo-direct"}>
        <button type="button" class="topo-label" tabIndex={-1} onClick={onOpen}>
          {plural(ways.length, topic?.kind === "TOPIC" ? "subscription" : "target")}
        </button>
      </Wire>
      <p class="topo-note topo-names cut">
        {ways
          .toSorted((a, b) => rank(b.target) - rank(a.target))
          .map(
            ({ target }, at) =>
              target && (
                <span key={at}>
                  {target.severity !== "WELL" && <Status severity={target.severity} />} <Text>{target.name}</Text>
                </span>
              ),
          )}
      </p>
    </li>
  );
}

interface PictureProps extends Scene {
  groups: Group[];
  folding?: { isOpen(group: Group): boolean; toggle(group: Group): void };
}

export function Picture({ groups, folding, ...scene }: PictureProps) {
  return (
    <div class={classes("topo", folding && "topo-folds")}>
      <div class="topo-row topo-head" aria-hidden="true">
        <span>
          Source <span>Published</span>
        </span>
        <span>Filter</span>
        <span>
          Target <span>Messages</span>
        </span>
        <div class="topo-exit">
          <span />
          <span>
            Next <span>Messages</span>
          </span>
        </div>
      </div>
      {groups.map((group) => {
        const name = scene.focus?.name ?? group.ways[0]?.topic?.name ?? "Other queues";
        const folds = folding && group.ways.length > 1;
        const open = !folds || folding.isOpen(group);
        const toggle = () => folding?.toggle(group);
        return (
          <div class="topo-group" key={group.key}>
            {folds && (
              <button
                type="button"
                class="button quiet small square topo-fold"
                aria-expanded={open}
                aria-label={`Connections of ${name}`}
                onClick={toggle}
              >
                <Icon name={open ? "down" : "right"} />
              </button>
            )}
            <ul aria-label={name}>
              {open ? (
                rowsOf(group.ways).map((row, at) => (
                  <Row key={row.way.link?.subscriptionArn || at} {...row} scene={scene} />
                ))
              ) : (
                <Folded ways={group.ways} onOpen={toggle} />
              )}
            </ul>
          </div>
        );
      })}
    </div>
  );
}
