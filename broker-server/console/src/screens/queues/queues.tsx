import { Page } from "../../parts";

export function Queues() {
  return <Page title="Queues" />;
}
