// Something that a person sets off: one at a time, with its error, and with the screen fresh afterwards.
import { useRef, useState } from "preact/hooks";
import { type ApiError, asApiError } from "./api";
import { cell } from "./cell";
import { refreshAll } from "./poll";

export const announcement = cell<{ text: string } | undefined>(undefined);

/** Tells a result, to the eye and to screen readers. */
export const announce = (text: string) => announcement.set({ text });

/**
 * For what takes several writes, of which the one that the node is most likely to refuse comes first. If a later one
 * fails, the error names those that have been made.
 */
export async function inSteps(steps: (readonly [what: string, write: () => Promise<unknown>] | false | undefined)[]) {
  const done: string[] = [];
  for (const [what, write] of steps.filter((step) => !!step)) {
    await write().catch((thrown) => {
      const error = asApiError(thrown);
      if (done.length) {
        error.message = `Saved ${done.join(", ")}, but stopped at ${what}. ${error.message}`;
        refreshAll();
      }
      throw error;
    });
    done.push(what);
  }
}

export interface Act {
  busy: boolean;
  error?: ApiError;
  /** Tells whether the work succeeded. A text that it returns is announced. */
  run(work: () => Promise<unknown>): Promise<boolean>;
  /** Removes the error, for when the input that caused it has changed. */
  clearError(): void;
}

export function useAct(): Act {
  const [state, setState] = useState<{ busy: boolean; error?: ApiError }>({ busy: false });
  const running = useRef(false);
  async function run(work: () => Promise<unknown>) {
    if (running.current) return false;
    running.current = true;
    setState({ busy: true });
    try {
      const result = await work();
      if (typeof result === "string") announce(result);
      setState({ busy: false });
      refreshAll();
      return true;
    } catch (thrown) {
      const error = asApiError(thrown);
      if (error.status === 0) error.message += " It may have carried out the request, so check before you repeat it.";
      setState({ busy: false, error });
      return false;
    } finally {
      running.current = false;
    }
  }
  return { ...state, run, clearError: () => setState((old) => (old.error ? { busy: old.busy } : old)) };
}
