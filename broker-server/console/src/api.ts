// Calls to the node that served the page. The types are made of the Protobuf files by build/protos.mjs.
import type { ProtoOperations } from "../target/protos";
import { cell } from "./cell";
import { explained } from "./explain";
import { fillZeros } from "./zeros";

export type * from "../target/protos";

export interface Session {
  mode: "metrics" | "read-only" | "read-write";
  closed: boolean;
  signedIn: boolean;
  name: string;
  account: string;
  region: string;
  clusterName: string;
  node: string;
  version: string;
  awsUrl: string;
  ready: boolean;
  reason: string;
  lacksMailServer: boolean;
}

interface Operations extends ProtoOperations {
  GetSession: [object, Partial<Session>];
  SignIn: [{ accessKey: string; secret: string }, object];
  SignOut: [object, object];
  May: [{ resource: string; actions: string[] }, { allowed?: string[] }];
}

type Loose<T> = T extends (infer E)[] ? readonly Loose<E>[] : T extends object ? { [K in keyof T]?: Loose<T[K]> } : T;
export type Operation = keyof Operations;
export type Request<O extends Operation> = Loose<Operations[O][0]>;
export type Result<O extends Operation> = Operations[O][1];

/** A refusal in the node's words. Status 0 and the code "NoAnswer" say that none came. */
export class ApiError extends Error {
  constructor(
    readonly code: string,
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

export function asApiError(thrown: unknown): ApiError {
  if (thrown instanceof ApiError) return thrown;
  return new ApiError("", thrown instanceof Error ? thrown.message : String(thrown), 400);
}

/** The ID or name of the account that the page's address chooses; see accountHref. */
export const chosenAccount = new URLSearchParams(globalThis.location?.search).get("account") ?? "";

/** Since when the node has not answered; 0 while it does. */
export const silentSinceMillis = cell(0);
/** Counts the refusals that may mean that the session is over. */
export const doubts = cell(0);

export async function call<O extends Operation>(
  operation: O,
  request: Request<O>,
  signal?: AbortSignal,
): Promise<Result<O>> {
  const askedMillis = Date.now();
  let response: Response;
  let answer: Record<string, unknown>;
  try {
    response = await fetch(`api/${operation}`, {
      method: "POST",
      headers: {
        "Content-Type": "application/json",
        ...(chosenAccount && { "tern-account": encodeURIComponent(chosenAccount) }),
      },
      body: JSON.stringify(request),
      signal,
    });
    const text = await response.text();
    // What is not JSON is a proxy's page about a node that it cannot reach.
    answer = response.ok && !text ? {} : JSON.parse(text);
  } catch {
    if (signal?.reason?.name !== "AbortError") silentSinceMillis.set(silentSinceMillis.get() || askedMillis);
    throw new ApiError("NoAnswer", "The node is not responding.", 0);
  }
  silentSinceMillis.set(0);
  if (!response.ok) {
    if (response.status === 401 && operation !== "GetSession") doubts.set(doubts.get() + 1);
    const code = String(answer.__type ?? "").replace(/.*#/, "");
    throw new ApiError(code, explained(String(answer.message ?? code)), response.status);
  }
  fillZeros(operation, answer);
  return answer as Result<O>;
}
