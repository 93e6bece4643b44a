// Makes the files that a node serves. They are committed, so their names have no hashes and they are not minified.
import { readdirSync, readFileSync } from "node:fs";
import { basename, parse, resolve } from "node:path";
import { build } from "esbuild";
import { licences } from "./licences.mjs";

export const SERVED = "dist/console";
const MAIN = "src/main.tsx";
/** The comments that esbuild adds. */
const BUNDLER_NOTES = /\/\* @__PURE__ \*\/ |^\/\/ (src|target|node_modules)\/\S+\n/gm;
const OPTIONS = { bundle: true, write: false, outdir: "target", charset: "utf8", legalComments: "none" };

/** Lets what import() loads depend on all of the first load, which esbuild then keeps in one file. */
const oneFirstFile = {
  name: "one-first-file",
  setup(bundler) {
    bundler.onLoad({ filter: /\.tsx?$/ }, ({ path }) => ({
      contents: `${readFileSync(path, "utf8")}\n${path.includes(".lazy.") ? `import ${JSON.stringify(resolve(MAIN))};` : ""}`,
      loader: parse(path).ext.slice(1),
    }));
  },
};

function stableName({ inputs, entryPoint }) {
  if (MAIN in inputs) return "console.js";
  const [stem] = basename(entryPoint ?? Object.keys(inputs).at(-1)).split(".");
  return entryPoint ? `${stem}.js` : `shared-${stem}.js`;
}

async function scripts() {
  const { outputFiles, metafile } = await build({
    ...OPTIONS,
    entryPoints: [MAIN],
    format: "esm",
    target: "es2023",
    splitting: true,
    metafile: true,
    minifySyntax: true,
    plugins: [oneFirstFile],
  });
  const names = new Map(Object.entries(metafile.outputs).map(([path, output]) => [basename(path), stableName(output)]));
  if (new Set(names.values()).size < names.size) throw new Error(`Two parts have one name: ${[...names.values()]}`);
  const renamed = (text) =>
    [...names].reduce((all, [made, stable]) => all.replaceAll(`./${made}`, `./${stable}`), text);
  return outputFiles
    .map((file) => [names.get(basename(file.path)), renamed(file.text).replaceAll(BUNDLER_NOTES, "")])
    .filter(([name]) => name !== "main.js");
}

async function styles() {
  const sheets = readdirSync("src/screens", { recursive: true }).filter((path) => path.endsWith(".css"));
  const contents = ["theme/all.css", ...sheets.sort().map((path) => `screens/${path}`)]
    .map((path) => `@import "./src/${path}";`)
    .join("\n");
  const { outputFiles } = await build({ ...OPTIONS, stdin: { contents, loader: "css", resolveDir: "." } });
  return outputFiles[0].text;
}

/** The text of each file, by name. */
export async function bundle() {
  return new Map([
    ...(await scripts()),
    ["console.css", await styles()],
    ["licences.txt", licences("console")],
    ...["index.html", "icon.svg"].map((name) => [name, readFileSync(`src/${name}`, "utf8")]),
  ]);
}
