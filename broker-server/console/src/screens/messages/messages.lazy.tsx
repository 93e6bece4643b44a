import type { QueueFigures } from "../../api";
import { Empty } from "../../parts";
export function Messages({ name }: { name: string; figures?: QueueFigures }) {
  return <Empty icon="message" title={name} />;
}
