// The bar on top: which cluster, how it is, and the switches of the whole page.
import { announce } from "../act";
import { asApiError, call, type GetOverviewResult } from "../api";
import { useCell } from "../cell";
import { Badge, Button, classes, Icon, Menu, MenuItem, Status, Text, TONES, WORDS } from "../parts";
import { type Poll, paused } from "../poll";
import { switchTheme, utc } from "../preferences";
import { accounts, clusterName, session } from "../session";
import type { Overlay } from "./keys";

function Health({ overview: { data, error } }: { overview: Poll<GetOverviewResult> }) {
  if (error?.status === 0)
    return (
      <a class="health bad" href="#/">
        <Status severity="BAD">Not responding</Status>
      </a>
    );
  if (error || !data) return null;
  return (
    <a class={`health ${TONES[data.severity]}`} href="#/" title={data.sentence}>
      <Status severity={data.severity}>{WORDS[data.severity]}</Status>
    </a>
  );
}

/** The reload leaves nothing in the page that this user saw. */
const signOut = () =>
  call("SignOut", {}).then(
    () => location.reload(),
    (thrown) => announce(`Sign-out failed. ${asApiError(thrown).message}`),
  );

export function Bar({ overview, onOpen }: { overview: Poll<GetOverviewResult>; onOpen(overlay: Overlay): void }) {
  const isPaused = useCell(paused);
  const { visited } = accounts;
  return (
    <header class="bar">
      <strong class={classes("cut", visited && "hide-narrow")}>{clusterName()}</strong>
      {visited && (
        <strong class="cut bar-account" title={`Account ${visited.id}`}>
          <Text>{visited.name || visited.id}</Text>
        </strong>
      )}
      <Health overview={overview} />
      {session.mode !== "read-write" && (
        <span class="hide-narrow">
          <Badge>{session.mode === "read-only" ? "Read-only" : "Metrics only"}</Badge>
        </span>
      )}
      <button type="button" class="button bar-search" aria-label="Search" onClick={() => onOpen("palette")}>
        <Icon name="search" />
        <span class="grow hide-narrow">Search</span>
        <kbd class="hide-narrow">/</kbd>
      </button>
      <Button
        kind="quiet"
        icon={isPaused ? "play" : "pause"}
        label="Pause"
        pressed={isPaused}
        onClick={() => paused.set(!isPaused)}
      />
      <span class="hide-narrow">
        <Button kind="quiet" label="Show times in UTC" pressed={utc.get()} onClick={() => utc.set(!utc.get())}>
          UTC
        </Button>
      </span>
      <span class="hide-narrow">
        <Button kind="quiet" icon="theme" label="Switch theme" onClick={switchTheme} />
      </span>
      <Button kind="quiet" icon="help" label="Shortcuts and preferences" onClick={() => onOpen("help")} />
      {session.signedIn && (
        <Menu icon="user" label={`Signed in as ${session.name}`}>
          <p class="muted">
            {session.name}, account {accounts.home}
          </p>
          <MenuItem icon="lock" onClick={signOut}>
            Sign out
          </MenuItem>
        </Menu>
      )}
    </header>
  );
}
