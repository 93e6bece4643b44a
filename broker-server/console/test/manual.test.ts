// The manual's search, on the real pages.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { lexer } from "marked";
import { searchOf, sectionsOf } from "../manual/sections.ts";

const paths = readFileSync("dist/manual/sidebar.md", "utf8").match(/(?<=\]\()\/.+\.md/g) ?? [];
const search = searchOf(
  paths.flatMap((path) => sectionsOf(path, lexer(readFileSync(`../..${path}`, "utf8")))),
  3,
);

for (const [query, page] of [
  ["restore a backup", "operation/disaster-recovery"],
  ["how do I add a node", "operation/cluster"],
  ["load balancer", "operation/firewall"],
  ["site is lost", "operation/site-loss"],
  ["DeliveryPolicy", "topics/delivery"],
  ["log level", "operations"],
  ["rolling upgr", "operation/upgrades"],
] as const) {
  test(`the search for "${query}" has ${page} among its first three results`, () => {
    const found = search(query).map(({ path }) => path);
    assert.ok(found.includes(`/docs/${page}.md`), found.join(", "));
  });
}

test("common words find nothing", () => assert.deepEqual(search("a the"), []));

test("a snippet has the text of links, lists and tables, but no path", () => {
  const page = "# Title\n\n## Part\n\nSee [the guide](a/guide.md).\n\n- one\n- two\n\n| Head |\n|---|\n| `cell` |\n";
  assert.deepEqual(searchOf(sectionsOf("/a.md", lexer(page)), 3)("guides"), [
    { path: "/a.md", page: "Title", heading: "Part", text: "See the guide. one two cell" },
  ]);
});
