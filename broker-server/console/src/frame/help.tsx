// The keys, and what can be chosen for this browser.
import { useCell } from "../cell";
import { Checkbox, Choice, Dialog, Fact, Facts } from "../parts";
import { singleKeys, theme, utc } from "../preferences";
import { session } from "../session";
import { PLACES } from "./places";

const KEYS = [
  ["/", "Search"],
  ["j k", "Next row, previous"],
  ["Enter", "Open the row"],
  ["Esc", "Close"],
  ["r", "Refresh now"],
];
const THEMES = [
  ["system", "As the system"],
  ["light", "Light"],
  ["dark", "Dark"],
] as const;

function Keys({ list }: { list: string[][] }) {
  return (
    <Facts>
      {list.map(([keys = "", what]) => (
        <Fact
          key={keys}
          label={
            <span class="row">
              {keys.split(" ").map((key) => (
                <kbd key={key}>{key}</kbd>
              ))}
            </span>
          }
        >
          {what}
        </Fact>
      ))}
    </Facts>
  );
}

export function Help({ onClose }: { onClose(): void }) {
  const about = (
    <p class="hint grow">
      Tern {session.version} on {session.node}, console in the mode “{session.mode}”
    </p>
  );
  return (
    <Dialog title="Keys and preferences" onClose={onClose} footer={about}>
      <div class="fields">
        <Keys list={KEYS} />
        <Keys list={PLACES.map((place) => [`g ${place.key}`, place.label])} />
      </div>
      <h3>In this browser</h3>
      <Choice label="Theme" options={THEMES} value={useCell(theme)} onChange={theme.set} />
      <Checkbox label="Times in UTC" value={useCell(utc)} onChange={utc.set} />
      <Checkbox
        label="Single keys"
        hint="Without them, Ctrl-K searches and Tab reaches everything."
        value={useCell(singleKeys)}
        onChange={singleKeys.set}
      />
    </Dialog>
  );
}
