// The names and pages of resources, by ARN.
import { href, queueHref, streamHref, topicHref } from "../../links";
import type { IconName } from "../../parts";

/** Where data comes from or goes to. Only what has a screen of its own has a link. */
export interface End {
  name: string;
  icon: IconName;
  href?: string;
}

const PAGES: Record<string, [IconName, (name: string) => string]> = {
  sqs: ["queue", queueHref],
  sns: ["topic", topicHref],
  kinesis: ["stream", streamHref],
};

export function endOf(address: string): End {
  const [start, , service = "", , , ...rest] = address.split(":");
  if (start !== "arn") return { name: address, icon: "link" };
  const resource = rest.join(":").replace(/^[a-z-]+[:/]|\/consumer\/.*/g, "");
  const [icon, page] = PAGES[service] ?? ["connector"];
  return { name: service === "s3" ? `s3://${resource}` : resource, icon, href: page?.(resource) };
}

/** A type without a screen of its own has the general one. */
export const resourceHref = (arn: string) => endOf(arn).href ?? href(["connectors", arn]);
