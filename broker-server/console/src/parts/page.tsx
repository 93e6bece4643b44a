// The large forms of a screen: its head, tabs, cards, big numbers, lists of facts.
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { visible } from "../format";
import { accounts, session } from "../session";
import { CopyButton, classes } from "./button";

interface PageProps {
  title: string;
  /** The list that this is one of. */
  parent?: { label: string; href: string };
  /** Badges and muted words beside the title. */
  about?: ComponentChildren;
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

export function Page({ title, parent, about, actions, children }: PageProps) {
  useEffect(() => {
    const account = accounts.visited?.name || accounts.visited?.id || "";
    document.title = [visible(title), visible(account), session.clusterName, "Tern"].filter(Boolean).join(" · ");
  }, [title]);
  return (
    <div class="page stack">
      <header class="page-head">
        <div class="row">
          {parent && (
            <a class="page-parent" href={parent.href}>
              {parent.label}
            </a>
          )}
          <h1>{visible(title)}</h1>
          {about && <div class="row muted">{about}</div>}
        </div>
        {actions && <div class="row">{actions}</div>}
      </header>
      {children}
    </div>
  );
}

export function Tabs({ label, tabs }: { label: string; tabs: { label: string; href: string; current: boolean }[] }) {
  return (
    <nav class="tabs" aria-label={label}>
      {tabs.map((tab) => (
        <a key={tab.label} href={tab.href} aria-current={tab.current ? "page" : undefined}>
          {tab.label}
        </a>
      ))}
    </nav>
  );
}

interface CardProps {
  title?: string;
  about?: ComponentChildren;
  actions?: ComponentChildren;
  /** The content reaches the edges, as a table does. */
  flush?: boolean;
  footer?: ComponentChildren;
  children: ComponentChildren;
}

export function Card({ title, about, actions, flush, footer, children }: CardProps) {
  return (
    <section class="card" aria-label={title}>
      {(title || actions) && (
        <header>
          {title && <h2>{title}</h2>}
          {about && <span class="muted">{about}</span>}
          {actions && <div class="row end">{actions}</div>}
        </header>
      )}
      {flush ? children : <div class="card-body stack">{children}</div>}
      {footer && <footer>{footer}</footer>}
    </section>
  );
}

export function Stats({ children }: { children: ComponentChildren }) {
  return <dl class="stats">{children}</dl>;
}

export function Stat({
  label,
  note,
  children,
}: {
  label: string;
  note?: ComponentChildren;
  children: ComponentChildren;
}) {
  return (
    <div>
      <dt>{label}</dt>
      <dd class="stat">{children}</dd>
      {note && <dd class="hint">{note}</dd>}
    </div>
  );
}

export function Facts({ children }: { children: ComponentChildren }) {
  return <dl class="facts">{children}</dl>;
}

export function Fact({ label, children }: { label: ComponentChildren; children: ComponentChildren }) {
  return (
    <>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </>
  );
}

/** A block of code or data. With `copy`, the name of its button, it can be copied as it was given. */
export function Code({ text, copy }: { text: string; copy?: string }) {
  return (
    <div class={classes("code", copy && "copies")}>
      <pre>{visible(text, true)}</pre>
      {copy && <CopyButton text={text} label={copy} />}
    </div>
  );
}
