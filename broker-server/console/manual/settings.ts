// Configures Docsify, which renders the manual's Markdown in the browser.

import { focusSearch, showSearch } from "./search.ts";

/** As in pom.xml. */
const SHIPPED = /^\/(README|SECURITY|CHANGELOG|docs\/.+)\.(md|png)$/;
const RELATIVE_LINK = /\[([^[\]]+)\]\(([\w./-]+)(?:#[\w-]+)?\)/g;
/** HTML, because Docsify converts no Markdown for a route that ends in .html. */
const NOT_FOUND = '<h1>Page not found</h1><p>Search the manual, or open <a href="#/docs/README">the index</a>.</p>';

type Hooks = {
  beforeEach(edit: (markdown: string) => string): void;
  afterEach(edit: (html: string) => string): void;
  ready(run: () => void): void;
};

/** A node serves only pages, so a link to another file becomes that file's path. */
function nameSourceFiles(hooks: Hooks, site: { route: { path: string } }) {
  hooks.beforeEach((markdown) =>
    markdown.replace(RELATIVE_LINK, (link, text: string, target: string) => {
      const path = new URL(target, `file://${site.route.path}`).pathname;
      return SHIPPED.test(path) ? link : `${text} (\`${path.slice(1)}\` in the release archive)`;
    }),
  );
}

/** Docsify calls a block without a language "markup". */
const unlabelPlainBlocks = (hooks: Hooks) =>
  hooks.afterEach((html) => html.replaceAll('<pre data-lang="markup"', '<pre data-lang=""'));

/** The console's search links to `#/?s=TEXT`. */
const addSearch = (hooks: Hooks, site: { route: { query: { s?: string } } }) =>
  hooks.ready(() => showSearch(site.route.query.s ?? ""));

Object.assign(window, {
  $docsify: {
    name: "Tern manual",
    // Without it, no page is found if the URL names index.html.
    basePath: new URL(".", location.href).pathname,
    loadSidebar: "sidebar.md",
    alias: { "/.*/sidebar.md": "/sidebar.md" },
    relativePath: true,
    auto2top: true,
    subMaxLevel: 2,
    // It would load their pictures from the internet.
    noEmoji: true,
    // Otherwise a crafted link could have any other response of the node rendered as HTML.
    routes: { "(?!(/[\\w-]+)*/?$)[^]*": NOT_FOUND },
    keyBindings: { focusSearch: { bindings: ["/", "meta+k", "ctrl+k"], callback: focusSearch } },
    plugins: [nameSourceFiles, unlabelPlainBlocks, addSearch],
  },
});
