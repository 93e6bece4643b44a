// What somebody may do with one queue, in the words of the screens.
import { queueArn, useMay } from "../../session";

const MOVING = ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:GetQueueAttributes"];
const NEEDS = {
  look: ["sqs:ReceiveMessage"],
  send: ["sqs:SendMessage"],
  pause: ["sqs:PauseQueue"],
  resume: ["sqs:PauseQueue"],
  record: ["sqs:SetQueueAttributes"],
  purge: ["sqs:PurgeQueue"],
  delete: ["sqs:DeleteQueue"],
  redrive: ["sqs:StartMessageMoveTask", ...MOVING],
  stop: ["sqs:CancelMessageMoveTask", ...MOVING],
  watch: ["sqs:ListMessageMoveTasks"],
};

export type QueueRights = ReturnType<typeof useQueueRights>;

export function useQueueRights(name: string) {
  const may = useMay(queueArn(name), [...new Set(Object.values(NEEDS).flat())]);
  return Object.assign((what: keyof typeof NEEDS) => may(...NEEDS[what]), { known: may.known });
}
