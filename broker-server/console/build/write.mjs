// Writes the types of the API and, unless called with --types, the files that a node serves.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { bundle, SERVED } from "./bundle.mjs";
import { writeTypes } from "./protos.mjs";

writeTypes();
if (!process.argv.includes("--types")) {
  const files = await bundle();
  rmSync(SERVED, { recursive: true, force: true });
  mkdirSync(SERVED, { recursive: true });
  for (const [name, text] of files) writeFileSync(`${SERVED}/${name}`, text);
}
