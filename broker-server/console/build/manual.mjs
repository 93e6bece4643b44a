// Makes the frame of the manual. The Maven build adds the pages, so only a change of the index needs make console.
import { readFileSync } from "node:fs";
import { build } from "esbuild";
import { licences } from "./licences.mjs";

export const MANUAL = "dist/manual";
const DOCSIFY = {
  "docsify.js": "docsify.min.js",
  "theme.css": "themes/core.min.css",
  "theme-dark.css": "themes/addons/core-dark.min.css",
};

const read = (path) => readFileSync(path, "utf8");

/** The subjects and pages of the index, in its order. */
function sidebar() {
  const entries = read("../../docs/README.md").matchAll(/^## (.+)\n\n(?=\|)|^\| \[(.+?)\]\((.+?)\)/gm);
  return Array.from(entries, ([, subject, title, page]) =>
    subject ? `- ${subject}\n` : `  - [${title}](${new URL(page, "file:///docs/").pathname})\n`,
  ).join("");
}

/** The text of each file, by name. */
export async function manual() {
  const settings = await build({ entryPoints: ["manual/settings.ts"], bundle: true, minify: true, write: false });
  return new Map([
    ...Object.entries(DOCSIFY).map(([name, path]) => [name, read(`node_modules/docsify/dist/${path}`)]),
    ["index.html", read("manual/index.html")],
    ["settings.js", settings.outputFiles[0].text],
    ["sidebar.md", sidebar()],
    ["licences.txt", licences("manual")],
  ]);
}
