// Starts, extends or stops the recording of a queue or topic.
import { useState } from "preact/hooks";
import { call } from "../../api";
import { moment } from "../../format";
import { ActDialog, Notice, SelectField } from "../../parts";
import { usePoll } from "../../poll";
import { queueArn, queueUrl, topicArn } from "../../session";

const DURATIONS = [
  ["900", "15 minutes"],
  ["3600", "1 hour"],
  ["86400", "1 day"],
] as const;

export function RecordDialog({ name, isTopic, onClose }: { name: string; isTopic?: boolean; onClose(): void }) {
  const [choice, setChoice] = useState("900");
  const seconds = Number(choice);
  const arn = isTopic ? topicArn(name) : queueArn(name);
  const running = usePoll("ListRecordings", {}).data?.recordings.find((each) => each.arn === arn);
  async function act() {
    if (isTopic) await call("RecordTopic", { topicArn: arn, seconds });
    else await call("RecordQueue", { queueUrl: queueUrl(name), seconds });
    return `${seconds ? "Recording" : "Stopped recording"} ${name}.`;
  }
  return (
    <ActDialog title={`Record ${name}`} button={seconds ? "Record" : "Stop"} act={act} onClose={onClose}>
      <p>
        A search for a message ID then also shows copies that were filtered out, deleted or expired. Bodies are not
        recorded.
      </p>
      {running && <Notice tone="info">Recording until {moment(running.endMillis)}.</Notice>}
      <SelectField
        label="Duration"
        value={choice}
        onChange={setChoice}
        options={running || !seconds ? [...DURATIONS, ["0", "Stop now"]] : DURATIONS}
      />
    </ActDialog>
  );
}
