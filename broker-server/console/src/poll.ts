// Keeps answers fresh while somebody looks: never in a hidden tab, and while paused only when asked.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type ApiError, asApiError, call, type Operation, type Request, type Result } from "./api";
import { cell } from "./cell";

const EVERY_MILLIS = 5000;
/** Longer than a node looks for a leader. */
const PATIENCE_MILLIS = 10_000;

export const paused = cell(false);
const refreshes = cell(0);

/** Asks again for everything on the screen. */
export const refreshAll = () => refreshes.set(refreshes.get() + 1);

export interface Poll<T> {
  /** The last answer. It stays when later calls fail. */
  data?: T;
  /** Of the last call. */
  error?: ApiError;
  /** The question has changed, and its answer is not here yet. */
  loading: boolean;
  refresh(): void;
}

export interface PollOptions {
  /** 0 asks once, and again only on a refresh or when the node failed. */
  everyMillis?: number;
  /** Shows the answer to the former question until the new one is here, as a list does while one types. */
  keep?: boolean;
}

/** Runs `load` now, when `key` changes, and every five seconds. Without a key it does nothing. */
export function useLoad<T>(
  key: string | undefined,
  load: (signal: AbortSignal) => Promise<T>,
  { everyMillis = EVERY_MILLIS, keep = false }: PollOptions = {},
): Poll<T> {
  const [last, setLast] = useState<{ key?: string; data?: T; error?: ApiError }>({});
  const [turn, setTurn] = useState(0);
  const newest = useRef(load);
  newest.current = load;
  useLayoutEffect(() => {
    if (key === undefined) return;
    return repeat(async (stopped) => {
      try {
        const data = await newest.current(AbortSignal.any([stopped, AbortSignal.timeout(PATIENCE_MILLIS)]));
        if (!stopped.aborted) setLast({ key, data });
        return everyMillis;
      } catch (thrown) {
        const error = asApiError(thrown);
        if (!stopped.aborted) setLast((old) => ({ key, error, data: keep || old.key === key ? old.data : undefined }));
        // What is denied stays so, and each try is a line in the audit log.
        if (error.status === 403) return 0;
        return everyMillis || error.status === 0 || error.status >= 429 ? EVERY_MILLIS : 0;
      }
    });
  }, [key, everyMillis, turn]);
  const current = last.key === key;
  return {
    data: current || keep ? last.data : undefined,
    error: current ? last.error : undefined,
    loading: !current && key !== undefined,
    refresh: () => setTurn((old) => old + 1),
  };
}

/** The same for one operation. Without a request it does nothing. */
export function usePoll<O extends Operation>(
  operation: O,
  request: Request<O> | undefined,
  options?: PollOptions,
): Poll<Result<O>> {
  const key = request === undefined ? undefined : operation + JSON.stringify(request);
  return useLoad(key, (signal) => call(operation, request as Request<O>, signal), options);
}

/** Runs `step`, which tells when to run it again (0 for never). Returns how to stop. */
function repeat(step: (stopped: AbortSignal) => Promise<number>): () => void {
  let running: AbortController | undefined;
  let timer = 0;
  let due = false;
  const stop = () => {
    running?.abort();
    clearTimeout(timer);
  };
  const runIfSeen = () => due && !document.hidden && !paused.get() && run();
  async function run() {
    stop();
    due = false;
    const mine = new AbortController();
    running = mine;
    const afterMillis = await step(mine.signal);
    if (mine.signal.aborted) return;
    running = undefined;
    if (afterMillis === 0) return;
    timer = window.setTimeout(() => {
      due = true;
      runIfSeen();
    }, afterMillis);
  }
  const endings = [stop, paused.listen(runIfSeen), refreshes.listen(run)];
  document.addEventListener("visibilitychange", runIfSeen);
  run();
  return () => {
    for (const end of endings) end();
    document.removeEventListener("visibilitychange", runIfSeen);
  };
}
