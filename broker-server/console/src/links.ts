// The state of a view is in the URL after "#", so links, reloads and the back button work below any path.

/** What is empty, 0 or false is left out. */
export type Params = Record<string, string | number | boolean | undefined>;

export interface Route {
  path: string[];
  params: Record<string, string | undefined>;
}

export function href(path: string[], params: Params = {}): string {
  const given = Object.entries(params).flatMap(([name, value]) => (value ? [[name, String(value)]] : []));
  return `#/${path.map(encodeURIComponent).join("/")}${given.length ? `?${new URLSearchParams(given)}` : ""}`;
}

export function parseRoute(hash: string): Route {
  const [path = "", ...query] = hash.replace(/^#/, "").split("?");
  const params = Object.fromEntries(new URLSearchParams(query.join("?")));
  try {
    return { path: path.split("/").filter(Boolean).map(decodeURIComponent), params };
  } catch {
    return { path: [path], params };
  }
}

export const queueHref = (name: string, tab?: "messages" | "settings" | "access" | "connect", params?: Params) =>
  href(tab ? ["queues", name, tab] : ["queues", name], params);
export const topicHref = (name: string, params?: Params) => href(["topics", name], params);
export const streamHref = (name: string, tab?: "records", params?: Params) =>
  href(tab ? ["streams", name, tab] : ["streams", name], params);

/**
 * A view in an account, or with "" in the user's own. The account stands before "#", so the browser keeps it in all
 * other links, and loads the page anew when it changes: no answer or form of one account is left in another.
 */
export const accountHref = (account: string, view = "#/") =>
  `./${account && `?${new URLSearchParams({ account })}`}${view}`;

export const topologyHref = (aroundArn?: string) => href(["topology"], { around: aroundArn });

/** The number of a page, as a parameter gives it. */
export const pageOf = (text?: string) => (/^\d{1,6}$/.test(text ?? "") ? Number(text) : 0);
