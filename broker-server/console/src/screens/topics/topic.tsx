import { Page } from "../../parts";

export function Topic({ name }: { name: string }) {
  return <Page title={name} parent={{ label: "Topics", href: "#/topics" }} />;
}
