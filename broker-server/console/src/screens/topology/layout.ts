// Turns the graph into rows: source, filter, target, exits. What several share is drawn once where their rows
// touch and again where they do not, so no line crosses another however large the graph is.
import type { GetTopologyResult, Link, Place } from "../../api";

/** Where messages go on to: as dead letters, or through a connector. */
export interface Exit {
  via?: Place;
  /** What the connector passes on, or when it acts. */
  condition?: string;
  label: string;
  paused: boolean;
  place: Place;
}

/** The way of messages to one target. Without a topic they are sent to it; without a target nobody gets them. */
export interface Way {
  /** Or another source, such as a stream or a webhook. */
  topic?: Place;
  link?: Link;
  target?: Place;
  exits: Exit[];
}

/** Rows that are folded together. */
export interface Group {
  key: string;
  ways: Way[];
  needsCare: boolean;
}

/** Which of its places a row shares with the row above. */
export interface Joins {
  topic: boolean;
  target: boolean;
  exit: boolean;
}

const names = new Intl.Collator("en", { numeric: true });
const byName = (a?: Place, b?: Place) => Number(!a) - Number(!b) || names.compare(a?.name ?? "", b?.name ?? "");
export const rank = (place?: Place) => ({ WELL: 0, LOOK: 1, BAD: 2 })[place?.severity ?? "WELL"];
export const placesOf = (way: Way) =>
  [way.topic, way.target, ...way.exits.flatMap((exit) => [exit.via, exit.place])].filter(
    (place) => place !== undefined,
  );

/** No client sends to these directly. */
const isSource = ({ noun }: Place) => ["schedule group", "rule", "alarm"].includes(noun);

export function waysOf({ places, links }: GetTopologyResult): Way[] {
  const placeAt = (at: number) => places[at] as Place;
  const leaving = (at: number) => links.filter((link) => link.kind === "CONNECTOR" && link.from === at);
  const fed = new Set(links.map((link) => link.to));
  // A row begins at a topic or stream, or at a connector that brings messages into the cluster.
  const beginsRow = ({ kind, from, to }: Link) =>
    kind === "SUBSCRIPTION" ||
    (kind === "CONNECTOR" &&
      (placeAt(from).kind === "CONNECTOR"
        ? !fed.has(from) && (isSource(placeAt(from)) || placeAt(to).kind !== "EXTERNAL")
        : !["QUEUE", "ENDPOINT"].includes(placeAt(from).kind)));
  const exits = new Map<string | number, Exit[]>();
  for (const { subscriptionArn, from, to, label, paused } of links.filter((link) => !beginsRow(link))) {
    const [key, place] = [subscriptionArn || from, placeAt(to)];
    const through = (place.kind === "CONNECTOR" ? leaving(to) : []).map((next) => ({
      label: next.label,
      paused: next.paused,
      via: place,
      condition: label,
      place: placeAt(next.to),
    }));
    exits.set(key, [...(exits.get(key) ?? []), ...(through.length ? through : [{ label, paused, place }])]);
  }
  const exitsOf = (...keys: (string | number)[]) => keys.flatMap((key) => exits.get(key) ?? []);
  const ways: Way[] = links.filter(beginsRow).map((link) => ({
    topic: places[link.from],
    link,
    target: places[link.to],
    exits: exitsOf(link.to, link.subscriptionArn),
  }));
  const drawn = new Set([
    ...ways.flatMap((way) => [way.topic, way.target]),
    ...[...exits.values()].flat().map((exit) => exit.via),
  ]);
  for (const [at, place] of places.entries()) {
    if (drawn.has(place) || (place.gone && fed.has(at) && !exits.has(at))) continue;
    if (place.kind === "TOPIC" || (isSource(place) && !fed.has(at))) ways.push({ topic: place, exits: [] });
    else if (exits.has(at) || !fed.has(at)) ways.push({ target: place, exits: exitsOf(at) });
  }
  return ways;
}

export function found(ways: Way[], text: string): Way[] {
  const has = (words = "") => words.toLowerCase().includes(text.trim().toLowerCase());
  return ways.filter((way) => has(way.link?.label) || placesOf(way).some((place) => has(place.name)));
}

/** Rows that can share a place come to lie beside each other. */
export const sorted = (ways: Way[]) =>
  ways.toSorted(
    (a, b) =>
      byName(a.exits[0]?.place, b.exits[0]?.place) ||
      a.exits.length - b.exits.length ||
      byName(a.target, b.target) ||
      byName(a.topic, b.topic),
  );

/** One group for each topic, and one for the queues that none feeds; the worst first. */
export function grouped(ways: Way[]): Group[] {
  const byTopic = new Map<Place | undefined, Way[]>();
  for (const way of sorted(ways)) byTopic.set(way.topic, [...(byTopic.get(way.topic) ?? []), way]);
  // One shared queue must not make every topic look ill: it counts for its first topic only.
  const counted = new Set<Place>();
  return [...byTopic]
    .sort(([a], [b]) => byName(a, b))
    .map(([topic, own]) => {
      const fresh = own.flatMap(placesOf).filter((place) => !counted.has(place));
      for (const place of fresh) counted.add(place);
      return { key: topic?.arn ?? "", ways: own, worst: Math.max(0, ...fresh.map(rank)) };
    })
    .sort((a, b) => b.worst - a.worst)
    .map(({ worst, ...group }) => ({ ...group, needsCare: worst > 0 }));
}

function joins(above: Way | undefined, way: Way | undefined): Joins {
  if (!above || !way) return { topic: false, target: false, exit: false };
  const sameExits =
    above.exits.length === way.exits.length && way.exits.every((exit, at) => exit.place === above.exits[at]?.place);
  return {
    topic: !!way.topic && way.topic === above.topic,
    target: !!way.target && way.target === above.target && sameExits,
    exit: sameExits && way.exits.length === 1,
  };
}

/** The rows of a group. The line to a shared dead-letter queue runs past rows that only share their target. */
export function rowsOf(ways: Way[]): { way: Way; up: Joins; down: Joins }[] {
  const ups = ways.map((way, at) => joins(ways[at - 1], way));
  return ways.map((way, at) => ({
    way,
    up: ups[at] as Joins,
    down: { ...joins(way, ways[at + 1]), exit: !!ups.find((up, other) => other > at && !up.target)?.exit },
  }));
}

/** How many links lead to each place. */
export function feeders({ places, links }: GetTopologyResult): Map<Place | undefined, number> {
  const counts = new Map<Place | undefined, number>();
  for (const { to } of links) counts.set(places[to], (counts.get(places[to]) ?? 0) + 1);
  return counts;
}
