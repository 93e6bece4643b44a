// The keys of the whole page. None of them changes data.
import { ROW_OPENER } from "../parts";
import { refreshAll } from "../poll";
import { singleKeys } from "../preferences";
import { go } from "../route";
import { PLACES } from "./places";

export type Overlay = "palette" | "help";

function stepThrough(items: Element[], by: number): Element | undefined {
  const at = items.findIndex((item) => item.contains(document.activeElement));
  return items[at < 0 ? 0 : at + by];
}

function stepRow(by: number) {
  const rows = [...document.querySelectorAll(`main tbody tr:has(${ROW_OPENER})`)];
  stepThrough(rows, by)?.querySelector<HTMLElement>(ROW_OPENER)?.focus();
}

function actOf(event: KeyboardEvent, afterG: boolean, open: (overlay: Overlay) => void): (() => void) | undefined {
  const { key } = event;
  const target = event.target as HTMLElement;
  if (event.defaultPrevented || event.altKey || document.querySelector(":modal")) return undefined;
  if (event.ctrlKey || event.metaKey) return key === "k" ? () => open("palette") : undefined;
  const menu = document.querySelector(":popover-open");
  if (menu) {
    const by = { ArrowDown: 1, ArrowUp: -1 }[key];
    return by ? () => (stepThrough([...menu.querySelectorAll("button")], by) as HTMLElement)?.focus() : undefined;
  }
  if (!singleKeys.get() || isTyping(target)) return undefined;
  const place = afterG && PLACES.find((each) => each.key === key);
  if (place) return () => go(`#/${place.path}`);
  return {
    "/": () => open("palette"),
    "?": () => open("help"),
    r: refreshAll,
    j: () => stepRow(1),
    k: () => stepRow(-1),
    // Where a row is open, the key belongs to what shows it.
    Escape: document.querySelector("tr[aria-current]")
      ? undefined
      : () => target.closest<HTMLElement>(".table")?.focus(),
  }[key];
}

const isTyping = (target: Element) => target.matches("input:not([type=checkbox]), textarea, select");

/** Returns how to stop listening. */
export function listenToKeys(open: (overlay: Overlay) => void): () => void {
  let afterG = false;
  function pressed(event: KeyboardEvent) {
    const act = actOf(event, afterG, open);
    afterG = event.key === "g" && !isTyping(event.target as Element);
    if (!act) return;
    event.preventDefault();
    act();
  }
  addEventListener("keydown", pressed);
  return () => removeEventListener("keydown", pressed);
}
