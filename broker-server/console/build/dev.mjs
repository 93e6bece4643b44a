// Serves the sources as they are now, under the policy of a running node, and passes calls on to it.
//   npm run dev [-- ADMIN_PORT OWN_PORT]

import { createServer, request } from "node:http";
import { extname } from "node:path";
import { bundle } from "./bundle.mjs";
import { writeTypes } from "./protos.mjs";

const [port = 9325, ownPort = 9330] = process.argv.slice(2).map(Number);
const host = "127.0.0.1";
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml" };
const policy = (await fetch(`http://${host}:${port}/console/`)).headers.get("content-security-policy");

let files;
writeTypes();

createServer(async (asked, answer) => {
  const name = asked.url.replace("/console/", "") || "index.html";
  if (!TYPES[extname(name)]) {
    const passed = request({ host, port, path: asked.url, method: asked.method, headers: asked.headers });
    passed.on("response", (got) => got.pipe(answer.writeHead(got.statusCode, got.headers)));
    asked.pipe(passed).on("error", () => answer.destroy());
    return;
  }
  // esbuild has printed why it failed.
  if (!files || name === "index.html") files = bundle().catch(() => new Map());
  const text = (await files).get(name);
  answer
    .writeHead(text ? 200 : 404, { "content-type": TYPES[extname(name)], "content-security-policy": policy })
    .end(text);
}).listen(ownPort, host, () => console.log(`http://${host}:${ownPort}/console/`));
