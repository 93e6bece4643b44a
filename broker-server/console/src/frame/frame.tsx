// What is around every screen.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { announcement } from "../act";
import { silentSinceMillis } from "../api";
import { useCell } from "../cell";
import { clock, visible } from "../format";
import { Button, Icon, Notice } from "../parts";
import { paused, refreshAll, usePoll } from "../poll";
import { utc } from "../preferences";
import { useRoute } from "../route";
import { session, useMay } from "../session";
import { Bar } from "./bar";
import { Help } from "./help";
import { listenToKeys, type Overlay } from "./keys";
import { Palette } from "./palette";
import { PLACES, type Place } from "./places";
import { Brand } from "./porch";
import { Screen } from "./screen";

const TOAST_MILLIS = 6000;

export function Frame() {
  const { path, params } = useRoute();
  const [overlay, setOverlay] = useState<Overlay>();
  const overview = usePoll(
    "GetOverview",
    { day: path.length === 0 && params.range === "day", withProblems: true },
    { keep: true },
  );
  const may = useMay(
    "",
    PLACES.flatMap((place) => place.needs),
  );
  const listed = usePoll("ListResources", session.closed ? { connectorsOnly: true, withoutStatus: true } : undefined, {
    everyMillis: 0,
  });
  const listsConnectors = !session.closed || listed.data?.types.some((type) => type.hasWork && type.mayList);
  const places = PLACES.filter(
    (place) => !may.known || (place.path === "connectors" ? listsConnectors : may(...place.needs)),
  );
  const main = useRef<HTMLElement>(null);
  const screen = path.slice(0, 2).join("/");
  const former = useRef(screen);
  useCell(utc);
  useLayoutEffect(() => listenToKeys(setOverlay), []);
  useLayoutEffect(() => {
    if (former.current === screen) return;
    former.current = screen;
    main.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [screen]);
  const close = () => setOverlay(undefined);
  return (
    <div class="frame">
      <nav class="side" aria-label="Main">
        <div class="skip">
          <Button onClick={() => main.current?.focus()}>Skip to content</Button>
        </div>
        <Brand />
        {places.map((place) => (
          <PlaceLink key={place.path} place={place} current={place.path === (path[0] ?? "")} />
        ))}
        <a href="manual/" class="hide-narrow">
          <Icon name="help" />
          Manual
        </a>
        <p class="hint">
          Connected to {session.node}
          <br />
          Tern {session.version}
        </p>
      </nav>
      <Bar overview={overview} onOpen={setOverlay} />
      <main ref={main} class="stack" tabIndex={-1}>
        <Freshness />
        <Screen key={screen} path={path} overview={overview} />
      </main>
      {overlay === "palette" && <Palette places={places} onClose={close} />}
      {overlay === "help" && <Help onClose={close} />}
      <Toast />
    </div>
  );
}

function PlaceLink({ place, current }: { place: Place; current: boolean }) {
  return (
    <a href={`#/${place.path}`} aria-current={current ? "page" : undefined}>
      <Icon name={place.icon} />
      {place.label}
    </a>
  );
}

function Freshness() {
  const sinceMillis = useCell(silentSinceMillis);
  if (useCell(paused)) {
    return (
      <Notice
        actions={
          <Button small onClick={() => paused.set(false)}>
            Resume
          </Button>
        }
      >
        Automatic refresh is paused.
      </Notice>
    );
  }
  if (!sinceMillis) return null;
  return (
    <Notice
      tone="bad"
      alert
      actions={
        <Button small onClick={refreshAll}>
          Retry now
        </Button>
      }
    >
      <strong>No response since {clock(sinceMillis)}.</strong> Retrying every 5 seconds. You are seeing the last data
      received from {session.node}.
    </Notice>
  );
}

/** The page's one live region. */
function Toast() {
  const said = useCell(announcement);
  useEffect(() => {
    const timer = setTimeout(() => announcement.set(undefined), TOAST_MILLIS);
    return () => clearTimeout(timer);
  }, [said]);
  return (
    <div class="toast" role="status">
      {said && <p key={said}>{visible(said.text)}</p>}
    </div>
  );
}
