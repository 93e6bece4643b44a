// The log archives that follow the cluster, and up to which time each can restore it.
import type { LogReader } from "../../api";
import { duration } from "../../format";
import { Card, Fact, Facts, Status, Text, Time } from "../../parts";

/** As in the alert TernLogArchiveBehind. */
const BEHIND_MILLIS = 60_000;

export function LogReaders({ readers }: { readers: LogReader[] }) {
  return (
    <>
      {readers.map((reader) => (
        <Card key={reader.name} title="Log archive">
          <Facts>
            <Fact label="Location">
              <Text>{reader.name}</Text>
            </Fact>
            <Fact label="Complete until">
              <Status severity={reader.behindMillis > BEHIND_MILLIS ? "LOOK" : "WELL"}>
                {reader.markMillis > 0 ? <Time millis={reader.markMillis} /> : "Waiting for its first backup"}
              </Status>
            </Fact>
            <Fact label="Behind by">{duration(Math.round(reader.behindMillis / 1000))}</Fact>
            {reader.gapMillis > 0 && (
              <Fact label="Last gap">
                <Time millis={reader.gapMillis} />
              </Fact>
            )}
          </Facts>
        </Card>
      ))}
    </>
  );
}
