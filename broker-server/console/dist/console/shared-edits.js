import {
  refreshAll,
  s,
  session
} from "./console.js";

var kept, changedMeanwhile = (what) => new Error(
  `Somebody changed ${what} while you edited it, so nothing was saved. Discard your edit, and make it again.`
);
function useEdits(stored, load, keptAs) {
  let owner = [session.account, session.name, keptAs].join(), [edits, setEdits] = s(kept?.owner === owner ? kept.edits : []), update = (change) => setEdits((old) => {
    let next = change(old);
    return keptAs && (kept = { owner, edits: next }), next;
  }), set = (key, to) => update((old) => {
    let from = old.find((each) => each.key === key)?.from ?? stored[key], others = old.filter((each) => each.key !== key);
    return to === from || to === stored[key] ? others : [...others, { key, from, to }];
  }), changes = edits.filter(({ key, to }) => to !== stored[key]), changed = (key) => changes.find((each) => each.key === key);
  return {
    changes,
    changed,
    field: (key) => ({
      value: changed(key)?.to ?? stored[key],
      onChange: (to) => set(key, to)
    }),
    discard: () => update(() => []),
    /** Throws if somebody else has changed an edited field. The APIs have no conditional write. */
    async check(labelOf) {
      let now = await load(), lost = changes.find(({ key, from, to }) => now[key] !== from && now[key] !== to);
      if (lost)
        throw refreshAll(), changedMeanwhile(labelOf(lost.key));
    }
  };
}

export {
  changedMeanwhile,
  useEdits
};
