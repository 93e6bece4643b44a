// Writes the types of the API and, unless called with --types, the files that a node serves.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { bundle, SERVED } from "./bundle.mjs";
import { MANUAL, manual } from "./manual.mjs";
import { writeTypes } from "./protos.mjs";

function replace(folder, files) {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of files) writeFileSync(`${folder}/${name}`, text);
}

writeTypes();
if (!process.argv.includes("--types")) {
  replace(SERVED, await bundle());
  replace(MANUAL, await manual());
}
