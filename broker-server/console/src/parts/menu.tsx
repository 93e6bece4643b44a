// A button with further acts behind it. The browser closes it on Escape and on a click elsewhere.
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { classes } from "./button";
import { Icon, type IconName } from "./icon";

const GAP_PIXELS = 4;

/** With an icon, the label is not shown. Its children, MenuItems, exist only while it is open. */
export function Menu({ label, icon, children }: { label: string; icon?: IconName; children: ComponentChildren }) {
  const id = useId();
  const [open, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [anchor, menu] = [button.current, list.current];
    if (!open || !anchor || !menu) return;
    const place = () => {
      const { top, bottom, right } = anchor.getBoundingClientRect();
      const below = bottom + menu.offsetHeight + GAP_PIXELS < innerHeight;
      menu.style.top = `${scrollY + (below ? bottom + GAP_PIXELS : top - menu.offsetHeight - GAP_PIXELS)}px`;
      menu.style.left = `${Math.max(GAP_PIXELS, right - menu.offsetWidth)}px`;
    };
    const sizes = new ResizeObserver(place);
    sizes.observe(menu);
    return () => sizes.disconnect();
  }, [open]);
  return (
    <>
      <button
        ref={button}
        type="button"
        class={classes("button", icon && "quiet square")}
        popovertarget={id}
        aria-label={label}
        title={icon && label}
      >
        {!icon && label}
        <Icon name={icon ?? "down"} />
      </button>
      <div
        ref={list}
        id={id}
        class="menu"
        popover="auto"
        onBeforeToggle={(event) => setOpen(event.newState === "open")}
      >
        {open && children}
      </div>
    </>
  );
}

export function MenuItem(props: {
  icon?: IconName;
  danger?: boolean;
  onClick(): unknown;
  children: ComponentChildren;
}) {
  return (
    <button
      type="button"
      class={classes(props.danger && "bad")}
      onClick={(event) => {
        event.currentTarget.closest<HTMLElement>("[popover]")?.hidePopover();
        props.onClick();
      }}
    >
      {props.icon && <Icon name={props.icon} />}
      {props.children}
    </button>
  );
}
