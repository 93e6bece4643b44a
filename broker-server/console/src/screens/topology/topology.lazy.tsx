import { Page } from "../../parts";

export function Topology() {
  return <Page title="Topology" />;
}
