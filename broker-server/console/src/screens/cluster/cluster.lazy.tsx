import { Page } from "../../parts";

export function Cluster() {
  return <Page title="Cluster" />;
}
