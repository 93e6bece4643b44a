// Gives one queue or several a tag.
import { useState } from "preact/hooks";
import { call } from "../../api";
import { plural } from "../../format";
import { ActDialog, TextField } from "../../parts";
import { queueUrl } from "../../session";

export function TagDialog({ names, onClose }: { names: string[]; onClose(): void }) {
  const [key, setKey] = useState("");
  const [value, setValue] = useState("");
  const what = names.length === 1 ? names[0] : plural(names.length, "queue");
  async function act() {
    for (const name of names) await call("TagQueue", { QueueUrl: queueUrl(name), Tags: { [key]: value } });
    return `Tagged ${what}.`;
  }
  return (
    <ActDialog title={`Tag ${what}`} button="Set tag" act={act} onClose={onClose}>
      <div class="fields">
        <TextField
          label="Key"
          required
          autofocus
          hint="A tag with this key is replaced."
          value={key}
          onChange={setKey}
        />
        <TextField label="Value" value={value} onChange={setValue} />
      </div>
    </ActDialog>
  );
}
