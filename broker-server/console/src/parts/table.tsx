// A native table. The first link or button of a row opens it: j and k go there, and a click on the row clicks it.

import type { ComponentChildren } from "preact";
import { count } from "../format";
import { setParams } from "../route";
import { Button, classes } from "./button";
import { Checkbox } from "./field";
import { Icon } from "./icon";

export interface Column<R> {
  label: string;
  cell(row: R): ComponentChildren;
  /** number: to the right. fill: takes the room that is left, and is cut. wrap: breaks lines. actions: no heading. */
  kind?: "number" | "fill" | "wrap" | "actions";
  /** Left out below 720 pixels, or already below 1,200. */
  hide?: "narrow" | "medium";
  sorted?: "ascending" | "descending";
  onSort?: () => void;
}

interface TableProps<R, K> {
  label: string;
  columns: (Column<R> | false)[];
  rows: readonly R[];
  rowKey(row: R): K;
  /** The key of the row that is open. */
  current?: K;
  selection?: { keys: readonly K[]; onChange(keys: K[]): void; allows?(row: R): boolean };
  /** Stands in place of a table without rows. */
  empty?: ComponentChildren;
  /** A line below a row that has the table's whole width, such as an error. */
  note?(row: R): ComponentChildren;
  /** Whether a row has only its first cell, which then takes the whole width. */
  spans?(row: R): boolean;
}

export const ROW_OPENER = "td:not(.cell-actions) :is(a, button)";

function openRow({ target, currentTarget }: MouseEvent) {
  if ((target as Element).closest("a, button, label, dialog, .cell-select, .cell-actions") || String(getSelection()))
    return;
  (currentTarget as Element).querySelector<HTMLElement>(ROW_OPENER)?.click();
}

const looksOf = <R,>({ kind, hide }: Column<R>) => classes(kind && `cell-${kind}`, hide && `hide-${hide}`);

function Heading<R>({ column }: { column: Column<R> }) {
  const { label, kind, sorted, onSort } = column;
  return (
    <th scope="col" class={looksOf(column)} aria-sort={sorted}>
      {onSort ? (
        <button type="button" onClick={onSort}>
          {label}
          <Icon name={sorted === "ascending" ? "up" : "down"} />
        </button>
      ) : (
        <span class={classes(kind === "actions" && "unseen")}>{label}</span>
      )}
    </th>
  );
}

const cellsOf = <R,>(row: R, columns: Column<R>[], spans?: boolean) =>
  (spans ? columns.slice(0, 1) : columns).map((column) => (
    <td key={column.label} class={looksOf(column)} colSpan={spans ? columns.length : undefined}>
      {column.cell(row)}
    </td>
  ));

const noteRow = (key: string | number, columns: number, note: ComponentChildren) =>
  note && (
    <tr key={`${key} note`}>
      <td class="cell-wrap cell-note" colSpan={columns}>
        {note}
      </td>
    </tr>
  );

export function Table<R, K extends string | number>({
  label,
  columns,
  rows,
  rowKey,
  current,
  selection,
  empty,
  note,
  spans,
}: TableProps<R, K>) {
  if (rows.length === 0 && empty) return <>{empty}</>;
  const shown = columns.filter((column) => column !== false);
  const selectable = (all: readonly R[]) => all.filter((row) => selection?.allows?.(row) ?? true).map(rowKey);
  const box = (name: string, keys: K[]) =>
    selection && (
      <Checkbox
        hideLabel
        disabled={keys.length === 0}
        label={`Select ${name}`}
        value={keys.length > 0 && keys.every((key) => selection.keys.includes(key))}
        onChange={(on) =>
          selection.onChange([...selection.keys.filter((key) => !keys.includes(key)), ...(on ? keys : [])])
        }
      />
    );
  return (
    <div class="table" tabIndex={0}>
      <table aria-label={label}>
        <thead>
          <tr>
            {selection && <th class="cell-select">{box("all", selectable(rows))}</th>}
            {shown.map((column) => (
              <Heading key={column.label} column={column} />
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.flatMap((row) => [
            <tr key={rowKey(row)} aria-current={rowKey(row) === current || undefined} onClick={openRow}>
              {selection && <td class="cell-select">{box(String(rowKey(row)), selectable([row]))}</td>}
              {cellsOf(row, shown, spans?.(row))}
            </tr>,
            noteRow(rowKey(row), shown.length, note?.(row)),
          ])}
        </tbody>
      </table>
    </div>
  );
}

export const PAGE_ROWS = 100;

/** For the footer of a card. Pages count from 0. */
export function Pager({ page, total, onChange }: { page: number; total: number; onChange(page: number): void }) {
  const last = Math.min(total, (page + 1) * PAGE_ROWS);
  return (
    <>
      <span class="muted">
        {count(Math.min(last, page * PAGE_ROWS + 1))} to {count(last)} of {count(total)}
      </span>
      <div class="row end">
        <Button small busy={page === 0} onClick={() => onChange(page - 1)}>
          Previous
        </Button>
        <Button small busy={last >= total} onClick={() => onChange(page + 1)}>
          Next
        </Button>
      </div>
    </>
  );
}

/** The footer of a table, if it has several pages. */
export const pager = (page: number, total: number) =>
  (total > PAGE_ROWS || page > 0) && <Pager page={page} total={total} onChange={(next) => setParams({ page: next })} />;
