// What is around every screen.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { announcement } from "../act";
import { silentSinceMillis } from "../api";
import { useCell } from "../cell";
import { clock, visible } from "../format";
import { Button, Icon, Menu, MenuItem, Notice } from "../parts";
import { paused, refreshAll, usePoll } from "../poll";
import { utc } from "../preferences";
import { accountHref, go, useRoute } from "../route";
import { accountLabel, accounts, session, useMay } from "../session";
import { Bar } from "./bar";
import { Help } from "./help";
import { listenToKeys, type Overlay } from "./keys";
import { Palette } from "./palette";
import { PLACES, type Place } from "./places";
import { Brand } from "./porch";
import { Screen } from "./screen";

const TOAST_MILLIS = 6000;
/** On a narrow screen, the other pages are in a menu. */
const NARROW_PLACES = 4;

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
  const lists = (noun?: string) =>
    !session.closed || listed.data?.types.some((type) => type.mayList && (noun ? type.noun === noun : type.hasWork));
  const byType: Record<string, boolean | undefined> = {
    connectors: !!lists(),
    buses: !!lists("rule"),
    accounts: may("sqs:ListQueues") || may("tern:DescribeCluster"),
  };
  const places = PLACES.filter((place) => !may.known || (byType[place.path] ?? may(...place.needs)));
  const main = useRef<HTMLElement>(null);
  const screen = path.slice(0, path[0] === "schedules" || path[0] === "buses" ? 3 : 2).join("/");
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
        <PlaceLinks places={places} current={path[0] ?? ""} />
        <p class="hint">
          Connected to {session.node}
          <br />
          Tern {session.version}
        </p>
      </nav>
      <Bar overview={overview} onOpen={setOverlay} />
      <main ref={main} class="stack" tabIndex={-1}>
        {accounts.visited && (
          <Notice
            actions={
              <Button small href={accountHref("", "#/accounts")}>
                Leave account
              </Button>
            }
          >
            You are working in the account <strong>{accountLabel(accounts.visited)}</strong>. The cluster's own problems
            are not shown here.
          </Notice>
        )}
        <Freshness />
        <Screen key={screen} path={path} overview={overview} />
      </main>
      {overlay === "palette" && <Palette places={places} totals={overview.data?.totals} onClose={close} />}
      {overlay === "help" && <Help onClose={close} />}
      <Toast />
    </div>
  );
}

function PlaceLinks({ places, current }: { places: Place[]; current: string }) {
  return (
    <>
      {places.map(({ path, icon, label }, at) => (
        <a
          key={path}
          href={`#/${path}`}
          class={at < NARROW_PLACES ? undefined : "in-menu"}
          aria-current={path === current ? "page" : undefined}
        >
          <Icon name={icon} />
          {label}
        </a>
      ))}
      <a href="manual/" class="in-menu">
        <Icon name="help" />
        Manual
      </a>
      <Menu label="Menu">
        {places.slice(NARROW_PLACES).map(({ path, icon, label }) => (
          <MenuItem key={path} icon={icon} onClick={() => go(`#/${path}`)}>
            {label}
          </MenuItem>
        ))}
        <MenuItem icon="help" onClick={() => location.assign("manual/")}>
          Manual
        </MenuItem>
      </Menu>
    </>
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
