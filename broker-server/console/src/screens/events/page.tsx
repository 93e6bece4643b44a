// The parts that the pages of schedules, buses, rules and alarms share.
import type { ComponentChildren } from "preact";
import type { EventsRetryPolicy } from "../../api";
import { capitalized, duration, plural } from "../../format";
import { Button, Card, Empty, Fact, Menu, MenuItem, SearchField, Text, TypeNameDialog } from "../../parts";
import { usePoll } from "../../poll";
import { go, pageOf, setParams, topologyHref, useRoute } from "../../route";
import { closeDialog, openDialog } from "./editor";

export const useSummary = (arn?: string) => usePoll("ListResources", arn ? { arn } : undefined).data?.resources[0];

export function useSearch() {
  const { find = "", page } = useRoute().params;
  return { contains: find.trim().slice(0, 80), page: pageOf(page) };
}

export function Search({ label = "Search by name", children }: { label?: string; children?: ComponentChildren }) {
  const { find = "" } = useRoute().params;
  return (
    <div class="row">
      <SearchField
        label={label}
        value={find}
        onChange={(text) => setParams({ find: text, page: 0, after: "" }, "replace")}
      />
      {children}
    </div>
  );
}

export function CreateButton({ noun, secondary }: { noun: string; secondary?: boolean }) {
  return (
    <Button kind={secondary ? undefined : "primary"} icon="plus" onClick={openDialog(`new-${noun}`)}>
      Create {noun}
    </Button>
  );
}

export function EditButton() {
  return (
    <Button icon="edit" onClick={openDialog("edit")}>
      Edit
    </Button>
  );
}

export function PauseButton({ noun, paused }: { noun: string; paused: boolean }) {
  return (
    <Button icon={paused ? "play" : "pause"} onClick={openDialog(paused ? "resume" : "pause")}>
      {paused ? "Resume" : "Pause"} {noun}
    </Button>
  );
}

export const isPause = (act?: string) => act === "pause" || act === "resume";

export function MoreMenu({ noun, around, mayDelete }: { noun: string; around: string; mayDelete: boolean }) {
  return (
    <Menu label="More">
      <MenuItem icon="topology" onClick={() => go(topologyHref(around))}>
        Show in topology
      </MenuItem>
      {mayDelete && (
        <MenuItem icon="trash" danger onClick={openDialog("delete")}>
          Delete {noun}
        </MenuItem>
      )}
    </Menu>
  );
}

interface DeleteProps {
  noun: string;
  name: string;
  /** The page to show afterwards. */
  back: string;
  disabled?: boolean;
  act(): Promise<unknown>;
  children: ComponentChildren;
}

export function DeleteDialog({ noun, back, act, ...dialog }: DeleteProps) {
  async function remove() {
    await act();
    go(back, "replace");
    return `Deleted the ${noun} ${dialog.name}.`;
  }
  return (
    <TypeNameDialog
      {...dialog}
      title={`Delete ${dialog.name}`}
      button={`Permanently delete the ${noun}`}
      act={remove}
      onClose={closeDialog}
    />
  );
}

export function Missing({ noun, back }: { noun: string; back: string }) {
  return (
    <Card>
      <Empty icon="search" title={`${capitalized(noun)} not found`} actions={<Button href={back}>Show all</Button>}>
        It may have been deleted, or the link may be for another cluster or account.
      </Empty>
    </Card>
  );
}

/** Leaves out the facts that have no value. */
export const textFacts = (facts: Record<string, string | false | 0 | undefined>) =>
  Object.entries(facts).map(
    ([label, text]) =>
      !!text && (
        <Fact key={label} label={label}>
          <Text>{text}</Text>
        </Fact>
      ),
  );

export const retriesOf = ({ MaximumRetryAttempts = 185, MaximumEventAgeInSeconds = 86_400 }: EventsRetryPolicy = {}) =>
  MaximumRetryAttempts
    ? `Up to ${plural(MaximumRetryAttempts, "time")} within ${duration(MaximumEventAgeInSeconds)}`
    : "None";
