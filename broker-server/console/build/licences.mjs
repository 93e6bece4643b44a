// The licences of the libraries that a node serves.
import { readdirSync, readFileSync } from "node:fs";

const legalTexts = (folder) =>
  readdirSync(folder)
    .filter((name) => /^(license|notice)/i.test(name))
    .sort()
    .map((name) => readFileSync(`${folder}/${name}`, "utf8").trim())
    .join("\n\n");

/** Those of the "manual", which are its search and Docsify with what it contains, or all others for the "console". */
export function licences(part) {
  const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8"));
  const ofManual = ["docsify", "minisearch", "stemmer", ...Object.keys(packages["node_modules/docsify"].dependencies)];
  return Object.entries(packages)
    .map(([path, details]) => ({ ...details, path, name: path.replace("node_modules/", "") }))
    .filter(({ name, dev }) => name && !dev && ofManual.includes(name) === (part === "manual"))
    .map(({ path, name, version }) => `${name} ${version}\n\n${legalTexts(path)}\n`)
    .join("\n\n")
    .replaceAll("\r", "");
}
