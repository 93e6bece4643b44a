// What stands before a node or beside it, until the case ends: nginx, a forwarded port, and another web site.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import net from "node:net";
import { tmpdir } from "node:os";
import { pipeline } from "node:stream";
import { until } from "./harness.mjs";

async function listen(server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server.address().port;
}

/** Gives a folder with tls.crt and tls.key. */
export function certified(t) {
  const folder = mkdtempSync(`${tmpdir()}/tern-console-`);
  const certificate =
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key -out tls.crt -subj /CN=ops.example";
  execFileSync("openssl", certificate.split(" "), { cwd: folder, stdio: "pipe" });
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** nginx as docs/security/console-access.md sets it up, taking the nodes in turn. Gives the console's URL. */
export async function nginx(t, nodes) {
  const folder = certified(t);
  const free = net.createServer();
  const port = await listen(free);
  await once(free.close(), "close");
  const manual = readFileSync(new URL("../../../docs/security/console-access.md", import.meta.url), "utf8");
  const server = /```nginx\n(.*?)```/s
    .exec(manual)[1]
    .replace("443", `127.0.0.1:${port}`)
    .replace("127.0.0.1:9325", "nodes");
  const paths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path temp;`);
  const servers = nodes.map((node) => `server ${new URL(node.admin).host};`);
  writeFileSync(
    `${folder}/nginx.conf`,
    `daemon off; master_process off; pid nginx.pid; events {}
     http { access_log off; ${paths.join(" ")} upstream nodes { ${servers.join(" ")} } ${server} }`,
  );
  const running = spawn("nginx", ["-e", "stderr", "-p", `${folder}/`, "-c", "nginx.conf"], {
    stdio: ["ignore", "ignore", "inherit"],
  });
  t.after(() => {
    running.kill("SIGKILL");
  });
  await until(() => once(net.connect(port, "127.0.0.1").end(), "connect"));
  return `https://ops.example:${port}/tools/tern/`;
}

/** Passes the bytes of another port of localhost on, as kubectl port-forward does. Gives its URL. */
export async function forward(t, node) {
  const server = net.createServer((near) =>
    pipeline(near, net.connect(new URL(node.admin).port, "127.0.0.1"), near, () => near.destroy()),
  );
  t.after(() => server.close());
  return `http://localhost:${await listen(server)}/`;
}

/** Serves an empty page. Gives its port. */
export function site(t) {
  const server = http.createServer((_, answer) =>
    answer.setHeader("content-type", "text/html").end("<!doctype html><body>"),
  );
  t.after(() => server.close());
  return listen(server);
}
