// Line drawings on a grid of 16.
const RING = "M8 1.75a6.25 6.25 0 1 0 0 12.5 6.25 6.25 0 0 0 0-12.5";
const PATHS = {
  overview: "M1.5 8.5h3L6.5 3l3 10 2-4.5h3",
  queue: "M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",
  topic:
    "M8 7.5v1M5.5 5.5a3.5 3.5 0 0 0 0 5M10.5 5.5a3.5 3.5 0 0 1 0 5M3.4 3.4a6.5 6.5 0 0 0 0 9.2M12.6 3.4a6.5 6.5 0 0 1 0 9.2",
  stream: "M2 4h8M12.5 4H14M2 8h3M7.5 8H14M2 12h6M10.5 12H14",
  schedule: `${RING}M8 4.5V8l2.5 1.5`,
  bus: "M1.5 8h13M4.5 8V3.5M11.5 8V3.5M8 8v4.5M3 3.5h3M10 3.5h3M6.5 12.5h3",
  alarm: "M2.5 11.5h11L12 9V6a4 4 0 0 0-8 0v3zM6.5 14h3",
  connector: "M6 1.5v3M10 1.5v3M3.5 4.5h9V7a4.5 4.5 0 0 1-9 0zM8 11.5v3",
  topology: "M1.5 6h4v4h-4zM10.5 2h4v4h-4zM10.5 10h4v4h-4zM5.5 8H8M10.5 4H8v8h2.5",
  cluster: "M2 2.5h12v4.5H2zM2 9h12v4.5H2zM4.5 4.75h.5M4.5 11.25h.5",
  accounts: "M2 2h5v5H2zM9 2h5v5H9zM2 9h5v5H2zM9 9h5v5H9z",
  message: "M2 3.5h12v9H2zM2 4.5l6 4.5 6-4.5",
  search: "M7 2.5a4.5 4.5 0 1 0 0 9 4.5 4.5 0 0 0 0-9M10.5 10.5l3.5 3.5",
  plus: "M8 3v10M3 8h10",
  close: "M4 4l8 8M12 4l-8 8",
  check: "M3 8.5l3.5 3.5L13 4.5",
  up: "M4.5 10L8 6.5l3.5 3.5",
  down: "M4.5 6.5L8 10l3.5-3.5",
  right: "M6.5 4.5L10 8l-3.5 3.5",
  arrow: "M2.5 8h11M9.5 4l4 4-4 4",
  more: "M3 7.75h.5v.5H3zM7.75 7.75h.5v.5h-.5zM12.5 7.75h.5v.5h-.5z",
  send: "M14 2L9.5 14 7 9 2 6.5zM14 2L7 9",
  redrive: "M5.5 2.5l-3 3 3 3M2.5 5.5h7a4 4 0 0 1 0 8H6",
  refresh: "M13.5 2.5V6H10M13.2 6A5.5 5.5 0 1 0 13 10.5",
  trash: "M2.5 4.5h11M6 4.5V2h4v2.5M4 4.5l.5 9.5h7l.5-9.5",
  copy: "M5.5 5.5H14V14H5.5zM10.5 3V2H2v8.5h1",
  download: "M8 2v8M4.5 7L8 10.5 11.5 7M2.5 13.5h11",
  link: "M6 10l4-4M7 4l1-1a3.5 3.5 0 0 1 5 5l-1 1M9 12l-1 1a3.5 3.5 0 0 1-5-5l1-1",
  edit: "M11 2.5L13.5 5l-8 8-3 .5.5-3z",
  filter: "M2 3h12L9.5 8.5v5l-3-1.5V8.5z",
  pause: "M5.5 3.5v9M10.5 3.5v9",
  play: "M4.5 3l8.5 5-8.5 5z",
  theme: "M13.5 9.5A5.9 5.9 0 1 1 6.5 2.5a5.2 5.2 0 0 0 7 7",
  help: `${RING}M6.25 6.4A1.75 1.75 0 1 1 8 8.2v.6M8 11.2v.1`,
  info: `${RING}M8 7.5V11M8 5v.1`,
  lock: "M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2",
  user: "M8 2a3 3 0 1 0 0 6 3 3 0 0 0 0-6M2.5 14c1-4.5 10-4.5 11 0",
};

export type IconName = keyof typeof PATHS;

export function Icon({ name }: { name: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}
