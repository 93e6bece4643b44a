// What somebody has changed in a form. Every other field follows the node, and is not written.
import { useState } from "preact/hooks";
import { refreshAll } from "./poll";
import { session } from "./session";

/** `from` is what the field showed when its first key was pressed. */
export interface Edit<K extends string = string> {
  key: K;
  from: string;
  to: string;
}

/** The edits of the last form that is a tab, which outlast a look at another page. */
let kept: { owner: string; edits: Edit[] } | undefined;

export const changedMeanwhile = (what: string) =>
  new Error(
    `Somebody changed ${what} while you edited it, so nothing was saved. Discard your edit, and make it again.`,
  );

/** `load` reads what `stored` holds once more. With `keptAs`, the edits outlast the form. */
export function useEdits<K extends string>(
  stored: Record<K, string>,
  load: () => Promise<Record<K, string>>,
  keptAs?: string,
) {
  const owner = [session.account, session.name, keptAs].join();
  const [edits, setEdits] = useState((kept?.owner === owner ? kept.edits : []) as Edit<K>[]);
  const update = (change: (old: Edit<K>[]) => Edit<K>[]) =>
    setEdits((old) => {
      const next = change(old);
      if (keptAs) kept = { owner, edits: next };
      return next;
    });
  const set = (key: K, to: string) =>
    update((old) => {
      const from = old.find((each) => each.key === key)?.from ?? stored[key];
      const others = old.filter((each) => each.key !== key);
      return to === from || to === stored[key] ? others : [...others, { key, from, to }];
    });
  const changes = edits.filter(({ key, to }) => to !== stored[key]);
  const changed = (key: K) => changes.find((each) => each.key === key);
  return {
    changes,
    changed,
    field: (key: K): { value: string; onChange(to: string): void } => ({
      value: changed(key)?.to ?? stored[key],
      onChange: (to) => set(key, to),
    }),
    discard: () => update(() => []),
    /** Throws if somebody else has changed an edited field. The APIs have no conditional write. */
    async check(labelOf: (key: K) => string) {
      const now = await load();
      const lost = changes.find(({ key, from, to }) => now[key] !== from && now[key] !== to);
      if (!lost) return;
      refreshAll();
      throw changedMeanwhile(labelOf(lost.key));
    },
  };
}
