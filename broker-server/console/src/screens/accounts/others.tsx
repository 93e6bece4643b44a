// Tells an operator what a figure, list or search of one account leaves out.
import type { Totals } from "../../api";
import { plural } from "../../format";

export function OtherAccounts({ totals, what, unlinked }: { totals?: Totals; what: string; unlinked?: boolean }) {
  if (!totals?.otherAccounts) return null;
  const others = plural(totals.otherAccounts, "other account");
  return (
    <p class="hint">
      {what} leaves out {unlinked ? others : <a href="#/accounts">{others}</a>}, with{" "}
      {plural(totals.otherQueues, "queue")} and {plural(totals.otherMessages, "message")}.
    </p>
  );
}
