// State that belongs to the whole page.
import { useLayoutEffect, useState } from "preact/hooks";

export interface Cell<T> {
  get(): T;
  set(value: T): void;
  /** Returns how to stop listening. */
  listen(listener: () => void): () => void;
}

export function cell<T>(first: T): Cell<T> {
  let current = first;
  const listeners = new Set<() => void>();
  return {
    get: () => current,
    set(value) {
      if (value === current) return;
      current = value;
      for (const listener of [...listeners]) listener();
    },
    listen(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

/** A cell that this browser remembers. Where storage is forbidden, it lasts as long as the page. */
export function remembered<T>(name: string, first: T): Cell<T> {
  const kept = cell(first);
  try {
    kept.set(JSON.parse(localStorage.getItem(`tern.${name}`) ?? "null") ?? first);
    kept.listen(() => localStorage.setItem(`tern.${name}`, JSON.stringify(kept.get())));
  } catch {}
  return kept;
}

export function useCell<T>(source: Cell<T>): T {
  const [, setSeen] = useState(source.get());
  useLayoutEffect(() => {
    setSeen(source.get());
    return source.listen(() => setSeen(source.get()));
  }, [source]);
  return source.get();
}
