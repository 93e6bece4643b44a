// The values that an alarm evaluates, with its threshold.
import { call } from "../../api";
import { dateTime, duration, visible } from "../../format";
import { Card, Choice, Loaded } from "../../parts";
import { useLoad } from "../../poll";
import { setParams, useRoute } from "../../route";
import { type Chart, Plot } from "../charts/charts";
import { type Alarm, watchedBy } from "./alarm-form";

const EVERY_MILLIS = 15_000;
const LEAST_PERIODS = 12;
const CHART: Omit<Chart, "title"> = {
  lines: [
    ["values", "Value"],
    ["threshold", "Threshold"],
  ],
  format: (value) => value.toLocaleString("en-US", Math.abs(value) < 1 ? { maximumSignificantDigits: 3 } : {}),
  steps: Array.from({ length: 22 }, (_, power) => [1, 2, 5].map((each) => Number(`${each}e${power - 6}`))).flat(),
  sparse: true,
};

async function readings(alarm: Alarm, spanSeconds: number, signal: AbortSignal) {
  const { queries, periodSeconds } = watchedBy(alarm);
  // In test mode, the node's clock may be ahead.
  const nowSeconds = Math.max(Date.now() / 1000, alarm.StateUpdatedTimestamp ?? 0);
  const length = Math.ceil(spanSeconds / periodSeconds);
  const EndTime = Math.ceil(nowSeconds / periodSeconds) * periodSeconds;
  const StartTime = EndTime - length * periodSeconds;
  const [result] = (await call("GetMetricData", { MetricDataQueries: queries, StartTime, EndTime }, signal))
    .MetricDataResults;
  const byPeriod = new Map(
    result?.Timestamps.map((seconds, at) => [Math.floor((seconds - StartTime) / periodSeconds), result.Values[at]]),
  );
  const values = Array.from({ length }, (_, at) => byPeriod.get(at) ?? null);
  // The current period usually has no value yet.
  if (values.at(-1) === null) values.pop();
  return {
    firstMillis: StartTime * 1000,
    stepMillis: periodSeconds * 1000,
    values,
    threshold: values.map(() => alarm.Threshold),
  };
}

export function AlarmChart({ alarm }: { alarm: Alarm }) {
  const range = useRoute().params.range === "day" ? "day" : "";
  const { label, periodSeconds } = watchedBy(alarm);
  const short = Math.max(3600, periodSeconds * Math.max(LEAST_PERIODS, alarm.EvaluationPeriods ?? 1));
  const spanSeconds = range ? Math.max(short, 86_400) : short;
  const key = `${alarm.AlarmConfigurationUpdatedTimestamp} ${alarm.Threshold} ${spanSeconds}`;
  const poll = useLoad(key, (signal) => readings(alarm, spanSeconds, signal), {
    everyMillis: EVERY_MILLIS,
    keep: true,
  });
  const ranges = short < 86_400 && (
    <Choice
      label="Time range"
      options={[
        ["", duration(short)],
        ["day", "24 h"],
      ]}
      value={range}
      onChange={(next) => setParams({ range: next }, "replace")}
    />
  );
  const isEmpty = poll.data?.values.every((value) => value === null);
  return (
    <Card
      flush
      title="Metric"
      about={poll.data && `${isEmpty ? "no data " : ""}since ${dateTime(poll.data.firstMillis).slice(0, 16)}`}
      actions={ranges}
    >
      <Loaded poll={poll}>
        {(series) => (
          <div class="charts">
            <figure>
              <Plot series={series} chart={{ ...CHART, title: visible(label) }} />
            </figure>
          </div>
        )}
      </Loaded>
    </Card>
  );
}
