// The dialogs that create, edit and pause a schedule, a bus, a rule or an alarm.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useAct } from "../../act";
import { asApiError } from "../../api";
import { changedMeanwhile } from "../../edits";
import { plural } from "../../format";
import { ActDialog, Button, Code, Dialog, ErrorNotice, Fact, Facts, Loaded, Text } from "../../parts";
import { useLoad } from "../../poll";
import { setParams } from "../../route";
import { shortArn } from "./arns";
import { type Change, changesOf, labelOf, requestOf, textAt, withValue } from "./settings";

export const openDialog = (act: string) => () => setParams({ act }, "replace");
export const closeDialog = openDialog("");

export function unlessMissing(thrown: unknown): undefined {
  if (!asApiError(thrown).code.includes("NotFound")) throw thrown;
}

export interface Form<T = unknown> {
  draft: T;
  /** Undefined while the resource is being created. */
  stored?: T;
  set(path: string, value: unknown): void;
  field(path: string): { label: string; value: string; onChange(value: string): void };
}

interface EditorProps<T> {
  noun: string;
  /** Of the resource to edit. Without it, the dialog creates one. */
  name?: string;
  /** The settings of a new resource. */
  defaults?: T;
  load(name: string): Promise<T | undefined>;
  /** For an API that would replace a resource of this name instead of refusing to create it. */
  nameOf?(draft: T): string;
  save(settings: T, stored?: T): Promise<unknown>;
  children(form: Form<T>): ComponentChildren;
}

function Changes({ changes }: { changes: Change[] }) {
  return (
    <Facts>
      {changes.map(({ path, from, to }) => {
        const [, list, at] = /^(Target|Dimension)s\.(\d+)/.exec(path) ?? [];
        const element = list && `${list} ${Number(at) + 1}`;
        const label = [element, labelOf(path)].filter((each) => each && each !== list).join(": ");
        return (
          <Fact key={path} label={label}>
            {/[{\n]/.test(from + to) ? (
              <div class="stack tight">
                <Code text={from || "none"} />
                <span class="hint">becomes</span>
                <Code text={to || "none"} />
              </div>
            ) : (
              <>
                <Text>{shortArn(from) || "none"}</Text> →{" "}
                <strong>
                  <Text>{shortArn(to) || "none"}</Text>
                </strong>
              </>
            )}
          </Fact>
        );
      })}
    </Facts>
  );
}

/** After the first edit, a refresh no longer changes what the draft is compared with. */
function useForm<T>({ noun, name, defaults, load }: EditorProps<T>) {
  type State = { name?: string; stored?: T; draft: T };
  const [edited, setEdited] = useState<State>();
  const poll = useLoad(
    name,
    async (): Promise<State> => {
      const stored = await load(name ?? "");
      const draft = stored ?? defaults;
      if (!draft) throw new Error(`The ${noun} ${name} does not exist.`);
      return { name, stored, draft };
    },
    { everyMillis: 0 },
  );
  const initial: State | undefined = name || !defaults ? poll.data : { draft: defaults };
  const current = (latest?: State) => (latest && latest.name === name ? latest : initial);
  const set = (path: string, value: unknown) =>
    setEdited((latest) => {
      const old = current(latest);
      return old && { ...old, draft: withValue(old.draft, path, value) };
    });
  const state = current(edited);
  const data: Form<T> | undefined = state && {
    ...state,
    set,
    field: (path) => ({ label: labelOf(path), value: textAt(state.draft, path), onChange: (text) => set(path, text) }),
  };
  return { ...poll, data };
}

async function store<T>({ noun, name, load, nameOf, save }: EditorProps<T>, { draft, stored }: Form<T>) {
  const checked = name ?? nameOf?.(draft);
  const current = checked ? await load(checked) : undefined;
  if (current && !stored) throw new Error(`The ${noun} ${checked} already exists. Edit it, or choose another name.`);
  if (stored && !current) throw new Error(`The ${noun} ${checked} was deleted while you edited it.`);
  if (changesOf(stored, current).length > 0) throw changedMeanwhile(`the ${noun} ${checked}`);
  await save(requestOf(draft), stored);
  return stored ? `Saved the ${noun} ${name}.` : `Created the ${noun}.`;
}

export function Editor<T>(props: EditorProps<T>) {
  const { noun, name, children } = props;
  const poll = useForm(props);
  const form = poll.data;
  const [reviewing, setReviewing] = useState(false);
  const { run, busy, error, clearError } = useAct();
  const creates = !!props.defaults && !form?.stored;
  const changes = changesOf(form?.stored, form?.draft);
  function review(on: boolean) {
    clearError();
    setReviewing(on);
  }
  async function submit() {
    if (!creates && !reviewing) review(true);
    else if (form && (await run(() => store(props, form)))) closeDialog();
  }
  const footer = (
    <>
      <ErrorNotice error={error} />
      <Button onClick={closeDialog}>Cancel</Button>
      {reviewing && <Button onClick={() => review(false)}>Back</Button>}
      <Button kind="primary" submit busy={busy} disabled={!form || (!creates && changes.length === 0)}>
        {creates ? `Create ${noun}` : reviewing ? `Save ${plural(changes.length, "change")}` : "Review and save"}
      </Button>
    </>
  );
  const title = reviewing ? `Review changes to ${name}` : `${creates ? "Create" : "Edit"} ${noun} ${name ?? ""}`;
  return (
    <Dialog wide title={title.trim()} footer={footer} onInput={clearError} onSubmit={submit} onClose={closeDialog}>
      {reviewing ? (
        <>
          <Changes changes={changes} />
          <p class="muted">All other settings stay as they are.</p>
        </>
      ) : (
        <Loaded poll={poll}>{children}</Loaded>
      )}
    </Dialog>
  );
}

interface PauseProps {
  name: string;
  pauses: boolean;
  /** The setting that changes. */
  path?: string;
  act(): Promise<unknown>;
  children: ComponentChildren;
}

export function PauseDialog({ name, pauses, path = "State", act, children }: PauseProps) {
  const [verb, from, to] = pauses ? ["Pause", "Enabled", "Paused"] : ["Resume", "Paused", "Enabled"];
  return (
    <ActDialog
      title={`${verb} ${name}`}
      button={verb}
      act={() => act().then(() => `${verb}d ${name}.`)}
      onClose={closeDialog}
    >
      <Changes changes={[{ path, from, to }]} />
      <p class="muted">{children} All other settings stay as they are.</p>
    </ActDialog>
  );
}
