// Who looks at which cluster, and what he may. The node refuses; the page only leaves out what it would refuse.
import type { Account, Session } from "./api";
import { visible } from "./format";
import { usePoll } from "./poll";

export const NO_SESSION: Readonly<Session> = {
  mode: "metrics",
  closed: false,
  signedIn: false,
  name: "",
  account: "",
  region: "",
  clusterName: "",
  node: "",
  version: "",
  awsUrl: "",
  ready: false,
  reason: "",
  lacksMailServer: false,
};

/** Filled before any screen is shown. Its account is the one that the screens work in. */
export const session: Session = { ...NO_SESSION };

/** The user's own account, and the other one that an operator works in, if any. */
export const accounts: { home: string; visited?: Account } = { home: "" };

export const accountLabel = ({ id, name }: Pick<Account, "id" | "name">) => visible(name ? `${name} (${id})` : id);

export const clusterName = () => session.clusterName || location.host;
export const queueUrl = (name: string) => `${session.awsUrl}/${session.account}/${name}`;
export const queueArn = (name: string) => `arn:aws:sqs:${session.region}:${session.account}:${name}`;
export const topicArn = (name: string) => `arn:aws:sns:${session.region}:${session.account}:${name}`;
export const streamArn = (name: string) => `arn:aws:kinesis:${session.region}:${session.account}:stream/${name}`;

/** The console shows one account and region. Queues are the same in all regions. */
export function isOwn(arn: string): boolean {
  const [, , service, region, account] = arn.split(":");
  return account === session.account && (service === "sqs" || !region || region === session.region);
}

/** The name at the end of an ARN or of a queue's URL. */
export const nameOf = (arnOrUrl: string) => arnOrUrl.replace(/.*[:/]/, "");

export type May<A extends string> = ((...actions: A[]) => boolean) & { known: boolean };

/** Whether all of some actions are allowed on an ARN, or with "" on the account. Until that is known, none is. */
export function useMay<const A extends string>(resource: string, actions: readonly A[]): May<A> {
  const everything = !session.closed && session.mode === "read-write";
  const request = { resource, actions: actions as readonly string[] };
  const { data } = usePoll("May", everything ? undefined : request, { everyMillis: 0 });
  const may = (...asked: A[]) => everything || asked.every((action) => data?.allowed?.includes(action));
  return Object.assign(may, { known: everything || data !== undefined });
}
