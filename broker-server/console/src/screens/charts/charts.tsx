// The last hour as charts with one time axis, or as a table.
import { useState } from "preact/hooks";
import type { Series } from "../../api";
import { clock, count, duration, rate } from "../../format";
import { Button, Card, type Column, lazy, Table } from "../../parts";

const Plot = lazy(async () => (await import("./plot.lazy")).Plot);

type Figure = "visible" | "inFlight" | "oldestSeconds" | "sent" | "received" | "deleted";

export interface Chart {
  title: string;
  lines: [figure: Figure, label: string][];
  format(value: number): string;
  /** The steps that its axis may have, in the unit of the API. */
  steps: number[];
}

const ROUND = Array.from({ length: 12 }, (_, power) => [1, 2, 5].map((each) => each * 10 ** power)).flat();

export const LEVELS: Chart = {
  title: "Messages held",
  lines: [
    ["visible", "Ready"],
    ["inFlight", "In flight"],
  ],
  format: count,
  steps: ROUND,
};
export const RATES: Chart = {
  title: "Messages a second",
  lines: [
    ["sent", "Sent"],
    ["received", "Received"],
    ["deleted", "Deleted"],
  ],
  format: rate,
  steps: ROUND.map((each) => each * 6),
};
export const AGE: Chart = {
  title: "Age",
  lines: [["oldestSeconds", "Oldest"]],
  format: (seconds) => duration(seconds),
  steps: [1, 2, 5, 10, 20, ...[1, 2, 5, 10, 20, 60, 120, 360, 720, 1440, 2880, 10_080].map((minutes) => minutes * 60)],
};

const TABLE_ROWS = 12;

export const millisAt = (series: Series, at: number) => series.firstMillis + at * series.stepMillis;

export function Charts({ series, charts }: { series: Series | undefined; charts: Chart[] }) {
  const [asTable, setAsTable] = useState(false);
  if (!series || series.visible.length < 2) {
    return (
      <Card title="Last hour">
        <p class="charts-none muted">
          Nothing to draw yet. Charts begin some seconds after a message, for the busiest queues of each node.
        </p>
      </Card>
    );
  }
  return (
    <Card
      flush
      title="Last hour"
      about={`since ${clock(series.firstMillis, "minutes")}`}
      actions={
        <Button small kind="quiet" pressed={asTable} onClick={() => setAsTable(!asTable)}>
          As a table
        </Button>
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

function Readings({ series, charts }: { series: Series; charts: Chart[] }) {
  const step = Math.ceil(series.visible.length / TABLE_ROWS);
  const rows = [...series.visible.keys()].reverse().filter((_, back) => back % step === 0);
  const columns = charts.flatMap((chart) =>
    chart.lines.map(
      ([figure, label]): Column<number> => ({
        label: chart === RATES ? `${label}/s` : label,
        kind: "number",
        cell: (at) => chart.format(series[figure][at] ?? 0),
      }),
    ),
  );
  return (
    <Table
      label="Readings"
      rows={rows}
      rowKey={(at) => at}
      columns={[{ label: "Time", cell: (at) => clock(millisAt(series, at)) }, ...columns]}
    />
  );
}
