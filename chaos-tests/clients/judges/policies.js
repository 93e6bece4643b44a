// Decides cases of policies, one JSON object in each line of the file that is named, and says one verdict for each.
// What it asks is under the AGPL: it stays in this process, and nothing of it is shipped.
import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { runSimulation } from '@cloud-copilot/iam-simulate';

for await (const line of createInterface({ input: createReadStream(process.argv[2]) })) {
  const answer = await runSimulation(JSON.parse(line), {});
  const ignored = answer.result?.ignoredContextKeys ?? [];
  const fault = answer.errors ?? (ignored.length > 0 ? { ignored } : null);
  console.log(fault ? JSON.stringify(fault) : answer.overallResult);
}
