import { Page } from "../../parts";

export function Topics() {
  return <Page title="Topics" />;
}
