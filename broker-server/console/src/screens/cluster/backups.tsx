// How old the newest backup is, and whether it is overdue.
import type { BackupStatus } from "../../api";
import { bytes, duration } from "../../format";
import { Card, Fact, Facts, Status, Time } from "../../parts";

export function Backups({ status }: { status?: BackupStatus }) {
  const newest = status?.newest;
  const maxAgeSeconds = status?.maxAgeSeconds ?? 0;
  const overdue = !!newest && maxAgeSeconds > 0 && Date.now() - newest.markMillis > maxAgeSeconds * 1000;
  return (
    <Card title="Backups">
      <Facts>
        <Fact label="Newest backup">
          <Status severity={newest && !overdue ? "WELL" : "LOOK"}>
            {newest ? <Time millis={newest.markMillis} /> : "None recorded"}
            {overdue && ", overdue"}
          </Status>
        </Fact>
        {newest && <Fact label="Size">{bytes(newest.bytes)}</Fact>}
        {newest && <Fact label="Verified when taken">{newest.verified ? "Yes" : "No"}</Fact>}
        <Fact label="Maximum age">{maxAgeSeconds > 0 ? duration(maxAgeSeconds) : "Not set"}</Fact>
      </Facts>
    </Card>
  );
}
