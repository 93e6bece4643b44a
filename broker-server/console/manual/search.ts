// The search field of the manual's sidebar.

import type { Token } from "marked";
import { type Section, searchOf, sectionsOf } from "./sections.ts";

/** Docsify defines these two. */
declare const marked: { lexer(markdown: string): Token[] };
declare const Docsify: { slugify: { (heading: string): string; clear(): void } };

const MOST_RESULTS = 20;

type Linked = Section & { href: string };

async function read(path: string) {
  const response = await fetch(`.${path}`);
  if (!response.ok) throw new Error(`${path} answered ${response.status}`);
  return response.text();
}

async function sectionsAt(path: string): Promise<Linked[]> {
  const sections = sectionsOf(path, marked.lexer(await read(path)));
  // It numbers the headings that it has seen before.
  Docsify.slugify.clear();
  const route = `#${path.replace(/\.md$/, "")}`;
  const linked = sections.map((each) => ({ ...each, href: `${route}?id=${Docsify.slugify(each.heading)}` }));
  Docsify.slugify.clear();
  return linked;
}

async function load() {
  const paths = ["/README.md", ...((await read("/sidebar.md")).match(/(?<=\]\()\/.+\.md/g) ?? [])];
  return searchOf((await Promise.all(paths.map(sectionsAt))).flat(), MOST_RESULTS);
}

function element<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

function result({ href, heading, page, text }: Linked) {
  const title = element("strong", heading === page ? page : `${page} › ${heading}`);
  return element("li", Object.assign(element("a", title, element("small", text)), { href }));
}

/** Moves the search of index.html into the sidebar, and searches for `first` unless it is empty. */
export function showSearch(first: string) {
  const search = document.querySelector("search");
  const field = search?.querySelector("input");
  if (!search || !field) return;
  search.hidden = false;
  document.querySelector(".sidebar")?.prepend(search);
  let index: ReturnType<typeof load> | undefined;
  const show = (status: string, found: Linked[] = []) => {
    search.querySelector("output")?.replaceChildren(status);
    search.querySelector("ol")?.replaceChildren(...found.map(result));
  };
  const update = async () => {
    try {
      if (!index) show("Loading the pages…");
      index ??= load();
      const found = (await index)(field.value);
      show(field.value && !found.length ? "No results" : "", found);
    } catch (failure) {
      index = undefined;
      show(`The pages could not be loaded: ${failure}`);
    }
  };
  field.addEventListener("input", update);
  field.value = first;
  if (!first) return;
  focusSearch();
  void update();
}

/** Opens the sidebar too, which is closed on a narrow screen. */
export function focusSearch() {
  document.querySelector<HTMLElement>(".sidebar-toggle:has(~ .sidebar:not(.show))")?.click();
  document.querySelector<HTMLElement>("search input")?.focus();
}
