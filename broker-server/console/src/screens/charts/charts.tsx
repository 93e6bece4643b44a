// The last hour or day as charts with one time axis, or as a table.

import { useState } from "preact/hooks";
import type { Series } from "../../api";
import { clock, count, duration, moment, rate } from "../../format";
import { Button, Card, Choice, type Column, lazy, Table } from "../../parts";
import { setParams, useRoute } from "../../route";

export const Plot = lazy(async () => (await import("./plot.lazy")).Plot);

/** Lists of equal length, one for each line, at equal steps of time. */
export type Timeline = Pick<Series, "firstMillis" | "stepMillis"> & { gaps?: number[] };

export const valuesOf = (series: Timeline, figure: string): number[] => Object(series)[figure] ?? [];
const lengthOf = (series: Timeline, [chart]: Chart[]) => valuesOf(series, chart?.lines[0]?.[0] ?? "").length;

export interface Chart {
  title: string;
  lines: [figure: string, label: string][];
  format(value: number): string;
  /** The steps that its axis may have, in the unit of the API. */
  steps: number[];
  /** Values may be null, so the first line marks each of its points. */
  sparse?: boolean;
}

const ROUND = Array.from({ length: 12 }, (_, power) => [1, 2, 5].map((each) => each * 10 ** power)).flat();

export const LEVELS: Chart = {
  title: "Messages in queue",
  lines: [
    ["visible", "Ready"],
    ["inFlight", "In flight"],
  ],
  format: count,
  steps: ROUND,
};
export const RATES: Chart = {
  title: "Messages per second",
  lines: [
    ["sent", "Sent"],
    ["received", "Received"],
    ["deleted", "Deleted"],
  ],
  format: rate,
  steps: ROUND.map((each) => each * 6),
};
export const AGE: Chart = {
  title: "Age of oldest message",
  lines: [["oldestSeconds", "Age"]],
  format: (seconds) => duration(seconds),
  steps: [1, 2, 5, 10, 20, ...[1, 2, 5, 10, 20, 60, 120, 360, 720, 1440, 2880, 10_080].map((minutes) => minutes * 60)],
};

const TABLE_ROWS = 12;

export const millisAt = (series: Timeline, at: number) => series.firstMillis + at * series.stepMillis;

const RANGES = [
  ["", "1 hour"],
  ["day", "24 hours"],
] as const;

export function Charts({
  series,
  charts,
  hasDay,
}: {
  series: Timeline | undefined;
  charts: Chart[];
  hasDay?: boolean;
}) {
  const [asTable, setAsTable] = useState(false);
  const range = useRoute().params.range === "day" && hasDay ? "day" : "";
  const title = range ? "Last 24 hours" : "Last hour";
  const ranges = hasDay && (
    <Choice
      label="Time range"
      options={RANGES}
      value={range}
      onChange={(next) => setParams({ range: next }, "replace")}
    />
  );
  if (!series || lengthOf(series, charts) < 2) {
    return (
      <Card title={title} actions={ranges}>
        <p class="charts-none muted">
          No data yet. Charts appear {range ? "within five minutes of" : "shortly after"} the first message.
        </p>
      </Card>
    );
  }
  return (
    <Card
      flush
      title={title}
      about={`since ${range ? moment(series.firstMillis).slice(0, 16) : clock(series.firstMillis, "minutes")}`}
      actions={
        <>
          {ranges}
          <Button small kind="quiet" pressed={asTable} onClick={() => setAsTable(!asTable)}>
            View as table
          </Button>
        </>
      }
    >
      {asTable ? (
        <Readings series={series} charts={charts} />
      ) : (
        <div class="charts">
          {charts.map((chart) => (
            <figure key={chart.title}>
              <Plot series={series} chart={chart} />
            </figure>
          ))}
        </div>
      )}
    </Card>
  );
}

function Readings({ series, charts }: { series: Timeline; charts: Chart[] }) {
  const step = Math.ceil(lengthOf(series, charts) / TABLE_ROWS);
  const rows = [...Array(lengthOf(series, charts)).keys()].reverse().filter((_, back) => back % step === 0);
  const columns = charts.flatMap((chart) =>
    chart.lines.map(
      ([figure, label]): Column<number> => ({
        label: chart.format === rate ? `${label}/s` : label,
        kind: "number",
        cell: (at) => (series.gaps?.includes(at) ? "–" : chart.format(valuesOf(series, figure)[at] ?? 0)),
      }),
    ),
  );
  return (
    <Table
      label="Chart data"
      rows={rows}
      rowKey={(at) => at}
      columns={[{ label: "Time", cell: (at) => clock(millisAt(series, at)) }, ...columns]}
    />
  );
}
