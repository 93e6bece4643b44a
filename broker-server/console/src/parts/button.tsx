// Buttons. A view has one primary button at most.
import type { ComponentChildren } from "preact";
import { announce } from "../act";
import { Icon, type IconName } from "./icon";

export interface ButtonProps {
  kind?: "primary" | "danger" | "quiet";
  small?: boolean;
  icon?: IconName;
  /** The name of a button that has no text, or too little. */
  label?: string;
  submit?: boolean;
  disabled?: boolean;
  /** Takes no clicks, but keeps the focus. */
  busy?: boolean;
  pressed?: boolean;
  autofocus?: boolean;
  /** Makes it a link. */
  href?: string;
  onClick?: () => unknown;
  children?: ComponentChildren;
}

export const classes = (...names: (string | false | undefined)[]) => names.filter(Boolean).join(" ");

export function Button({ kind, small, icon, label, children, ...props }: ButtonProps) {
  const looks = {
    class: classes("button", kind, small && "small", !children && "square"),
    "aria-label": label,
    title: label,
  };
  const inside = (
    <>
      {icon && <Icon name={icon} />}
      {children}
    </>
  );
  if (props.href)
    return (
      <a {...looks} href={props.href}>
        {inside}
      </a>
    );
  return (
    <button
      {...looks}
      type={props.submit ? "submit" : "button"}
      disabled={props.disabled}
      aria-disabled={props.busy || undefined}
      aria-pressed={props.pressed}
      autofocus={props.autofocus}
      onClick={(event) => (props.busy ? event.preventDefault() : props.onClick?.())}
    >
      {inside}
    </button>
  );
}

export async function copy(text: string) {
  try {
    await navigator.clipboard.writeText(text);
    announce("Copied.");
  } catch {
    // Over plain http only localhost has navigator.clipboard.
    const put = (event: ClipboardEvent) => {
      event.clipboardData?.setData("text/plain", text);
      event.preventDefault();
    };
    document.addEventListener("copy", put);
    announce(document.execCommand("copy") ? "Copied." : "The browser does not allow copying.");
    document.removeEventListener("copy", put);
  }
}

export function CopyButton({ text, ...props }: ButtonProps & { text: string }) {
  return <Button kind="quiet" small icon="copy" {...props} onClick={() => copy(text)} />;
}
