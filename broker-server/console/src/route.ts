// Where the page is, and how to go elsewhere.
import { cell, useCell } from "./cell";
import { href, type Params, parseRoute } from "./links";

export * from "./links";

const route = cell(parseRoute(location.hash));
addEventListener("hashchange", () => route.set(parseRoute(location.hash)));

export const useRoute = () => useCell(route);

/** With "replace" the back button skips the present view: for what changes with each key. */
export function go(target: string, how: "push" | "replace" = "push") {
  if (target === location.hash) return;
  history[`${how}State`](null, "", target);
  route.set(parseRoute(target));
}

/** The present view with some parameters changed. */
export const hrefWith = (params: Params) => href(route.get().path, { ...route.get().params, ...params });
export const setParams = (params: Params, how?: "push" | "replace") => go(hrefWith(params), how);
