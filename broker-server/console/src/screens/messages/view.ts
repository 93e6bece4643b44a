// What the address says about the tab of messages.
import type { Params, Route } from "../../links";
import { setParams } from "../../route";

export const STATES = [
  ["", "All"],
  ["VISIBLE", "Ready"],
  ["IN_FLIGHT", "In flight"],
  ["DELAYED", "Delayed"],
] as const;

const whole = (text = "") => (/^\d{1,15}$/.test(text) ? Number(text) : 0);

export const viewOf = (name: string, params: Route["params"]) => ({
  name,
  part: whole(params.part),
  /** The user chose the part, so it stays even if it is empty. */
  stay: !!params.stay,
  search: params.q ?? "",
  state: STATES.find(([state]) => state === params.state)?.[0] ?? ("" as const),
  newestFirst: params.order === "newest",
  /** The page begins after this number or, with `back`, ends before it. */
  from: whole(params.from),
  back: !!params.back,
  /** The number of the message that is open. */
  open: whole(params.message),
  /** Opens the first that is found, in whichever part. */
  seek: !!params.seek,
});

export type View = ReturnType<typeof viewOf>;

/** Another question begins on its first page. */
export const ask = (params: Params, how?: "replace") =>
  setParams({ from: 0, back: false, seek: false, ...params }, how);
