import type { GetOverviewResult } from "../../api";
import { Page } from "../../parts";
import type { Poll } from "../../poll";
export function Overview({ poll }: { poll: Poll<GetOverviewResult> }) {
  return <Page title="Overview">{poll.data?.sentence}</Page>;
}
