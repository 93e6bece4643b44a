// Native dialogs, open as long as they are rendered. Each says which cluster and account it is about: people have two tabs.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useAct } from "../act";
import { visible } from "../format";
import { accountLabel, accounts, clusterName } from "../session";
import { Button, classes } from "./button";
import { TextField } from "./field";
import { ErrorNotice } from "./states";

/** Opens the dialog that gets this ref, and gives the focus back afterwards. */
export function useModal() {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    return () => dialog?.close();
  }, []);
  return ref;
}

interface DialogProps {
  title: string;
  wide?: boolean;
  onClose(): void;
  children?: ComponentChildren;
}

export function Dialog({
  title,
  wide,
  onClose,
  onSubmit,
  onInput,
  footer,
  children,
}: DialogProps & { footer?: ComponentChildren; onSubmit?: () => unknown; onInput?: () => void }) {
  return (
    <dialog
      ref={useModal()}
      class={classes("dialog", wide && "wide")}
      aria-label={title}
      onClose={(event) => event.currentTarget.isConnected && onClose()}
    >
      <form
        onInput={onInput}
        onSubmit={(event) => {
          event.preventDefault();
          onSubmit?.();
        }}
      >
        <div class="dialog-head">
          <div>
            <h2>{visible(title)}</h2>
            <p class="hint">
              Cluster {clusterName()}
              {accounts.visited && <strong>, account {accountLabel(accounts.visited)}</strong>}
            </p>
          </div>
          <Button kind="quiet" icon="close" label="Close" onClick={onClose} />
        </div>
        <div class="dialog-body stack">{children}</div>
        {footer && <div class="dialog-foot">{footer}</div>}
      </form>
    </dialog>
  );
}

interface ActDialogProps extends DialogProps {
  /** Names the act, its count and its target. */
  button: string;
  /** The focus begins on "Cancel", and Enter in a field confirms nothing. */
  danger?: boolean;
  disabled?: boolean;
  /** When it succeeds the dialog closes, and a text that it returns is announced. Else the error is shown. */
  act(): Promise<unknown>;
}

export function ActDialog({ button, danger, disabled, act, children, ...dialog }: ActDialogProps) {
  const { run, busy, error, clearError } = useAct();
  const confirm = async () => (await run(act)) && dialog.onClose();
  const footer = (
    <>
      <ErrorNotice error={error} />
      <Button autofocus={danger} onClick={dialog.onClose}>
        Cancel
      </Button>
      <Button
        kind={danger ? "danger" : "primary"}
        submit={!danger}
        disabled={disabled}
        busy={busy}
        onClick={danger ? confirm : undefined}
      >
        {button}
      </Button>
    </>
  );
  return (
    <Dialog {...dialog} footer={footer} onInput={clearError} onSubmit={danger ? undefined : confirm}>
      {children}
    </Dialog>
  );
}

/** For what cannot be undone: the button works once `name` is typed. */
export function TypeNameDialog({ name, children, ...dialog }: ActDialogProps & { name: string }) {
  const [typed, setTyped] = useState("");
  return (
    <ActDialog {...dialog} danger disabled={dialog.disabled || typed !== name}>
      {children}
      <TextField
        label={
          <>
            Type <code>{visible(name)}</code> to confirm
          </>
        }
        value={typed}
        onChange={setTyped}
      />
    </ActDialog>
  );
}
