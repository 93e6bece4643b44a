// One chart, drawn by uPlot. Its legend tells the newest reading, or the one below the pointer.

import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { clock, duration, moment, rate } from "../../format";
import { theme, utc } from "../../preferences";
import { type Chart, millisAt, type Timeline, valuesOf } from "./charts";
import { smoothed, windowOf } from "./smooth";

const HEIGHT_PIXELS = 168;
const TIME_STEPS_MILLIS = [
  5, 10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 28_800, 43_200, 86_400, 345_600,
].map((seconds) => seconds * 1000);
/** Lines differ in more than colour, and one that covers another lets it show. */
const DASHES = [[], [10, 4], [3, 3]];

function rangeOf({ steps }: Chart, lowest: number, highest: number): [number, number] {
  const span = highest - lowest || 4;
  const step = steps.find((each) => each * 4 >= span) ?? span;
  return [step * Math.floor(lowest / step), step * Math.max(2, Math.ceil(highest / step))];
}

const tickOf = (millis: number, stepMillis: number) =>
  stepMillis < 86_400_000 ? clock(millis, stepMillis < 60_000 ? "seconds" : "minutes") : moment(millis).slice(5, 10);

function options(box: HTMLElement, chart: Chart, onPoint: (at: number | undefined) => void): uPlot.Options {
  // A canvas knows no custom properties: colours are read from the elements around it.
  const looks = getComputedStyle(box);
  const colour = (line: number) => getComputedStyle(box.parentElement?.querySelectorAll("i")[line] ?? box).color;
  const axis = { stroke: () => looks.color, font: `11px ${looks.fontFamily}`, ticks: { show: false } };
  return {
    width: box.clientWidth,
    height: HEIGHT_PIXELS,
    padding: [12, 16, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false }, points: { show: false }, sync: { key: "time" } },
    hooks: { setCursor: [(plot) => onPoint(plot.cursor.idx ?? undefined)] },
    scales: {
      x: { time: false },
      y: { range: (_, lowest, highest) => rangeOf(chart, Math.min(0, lowest), Math.max(0, highest)) },
    },
    axes: [
      {
        ...axis,
        size: 24,
        space: 72,
        grid: { show: false },
        incrs: TIME_STEPS_MILLIS,
        values: (_, ticks, __, ___, step) => ticks.map((millis) => tickOf(millis, step)),
      },
      {
        ...axis,
        size: (_, labels) => 10 + 7 * Math.max(3, ...(labels ?? []).map((label) => label.length)),
        grid: { stroke: () => looks.borderTopColor, width: 1 },
        space: 30,
        incrs: chart.steps,
        values: (_, ticks) => ticks.map(chart.format),
      },
    ],
    series: [
      {},
      ...chart.lines.map((_, line) => ({
        stroke: () => colour(line),
        fill: line === 0 ? () => colour(line).replace(")", ", 0.08)") : undefined,
        dash: DASHES[line]?.map((pixels) => pixels * devicePixelRatio),
        width: 2,
        points: { show: !!chart.sparse && line === 0, size: 4 },
      })),
    ],
  };
}

export function Plot({ series, chart }: { series: Timeline; chart: Chart }) {
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const [pointed, setPointed] = useState<number>();
  const { lines, window } = useMemo(() => {
    const raw = chart.lines.map(([figure]) => valuesOf(series, figure));
    const size = chart.format === rate ? windowOf(raw[0]?.length ?? 0, series.stepMillis) : 1;
    const gaps = new Set(series.gaps);
    return {
      lines: raw.map((values) =>
        (size > 1 ? smoothed(values, size) : values).map((value, at) => (gaps.has(at) ? null : value)),
      ),
      window: size,
    };
  }, [series]);
  const format = (value?: number | null) => (typeof value === "number" ? chart.format(value) : "–");
  useLayoutEffect(() => {
    const element = box.current as HTMLElement;
    const made = new uPlot(options(element, chart, setPointed), undefined, element);
    plot.current = made;
    const sizes = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height: HEIGHT_PIXELS }));
    sizes.observe(element);
    const redraw = () => made.redraw(true, true);
    const system = matchMedia("(prefers-color-scheme: dark)");
    system.addEventListener("change", redraw);
    const endings = [theme.listen(redraw), utc.listen(redraw)];
    return () => {
      for (const end of endings) end();
      system.removeEventListener("change", redraw);
      sizes.disconnect();
      made.destroy();
    };
  }, []);
  useLayoutEffect(() => {
    plot.current?.setData([(lines[0] ?? []).map((_, at) => millisAt(series, at)), ...lines]);
  }, [series]);
  return (
    <>
      <figcaption>
        <div class="row">
          <span class="label">{chart.title}</span>
          {window > 1 && <span class="hint">{duration((window * series.stepMillis) / 1000)} average</span>}
          {pointed !== undefined && <span class="hint">at {clock(millisAt(series, pointed))}</span>}
        </div>
        <div class="charts-legend hint">
          {chart.lines.map(([figure, label], line) => (
            <span key={figure}>
              <i /> {label} <b>{format(lines[line]?.at(pointed ?? -1))}</b>
            </span>
          ))}
        </div>
      </figcaption>
      <div ref={box} class="charts-plot" role="img" aria-label={`Chart: ${chart.title}`} />
    </>
  );
}
