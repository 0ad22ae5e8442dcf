// Every page of docs/reference/, generated from the code. `npm run generate -- reference` writes them.
import { join } from "node:path";
import { ensure } from "../../../src/beam/base/index.ts";
import { SEEDED_BUGS } from "../../../src/catalog/seeded-bugs.ts";
import { SUMMARIES } from "../../../src/catalog/summaries.ts";
import { pageText } from "../../../src/cli/campaign/page.ts";
import { asMarkdown } from "../../../src/cli/list.ts";
import { ALL_GROUPS, SUBCOMMANDS } from "../../../src/cli/subcommands.ts";
import { loadElixir } from "../../../src/elixir/index.ts";
import { moduleText } from "../../../src/elixir/terms/kinds.ts";
import { root } from "../../project.mjs";
import { apiPage } from "./api.ts";
import {
  criterionBugTable,
  exportTable,
  invariantsPage,
  labsPage,
  parametersPage,
  plansPage,
} from "./catalog.ts";
import { glossaryPage } from "./glossary.ts";
import { blocks, code, fenced, groupsOf, table, withRelativeLinks } from "./markdown.ts";
import { sectionsOf, taggedComments } from "./tagged-comments.ts";

interface Page {
  /** The title and what follows it, before the sections that tagged comments make. */
  readonly head: string;
  /** By title, what a section has after its comments. */
  readonly tables?: Readonly<Record<string, string>>;
}

const NOTICE = "<!-- Generated from the code by `npm run generate -- reference`. Do not edit. -->";

// tools/manual/manual.long.test.ts runs these examples.
const CLI_EXAMPLES = `mabeam list raft
mabeam list --with federated,serving
mabeam run platform --faults plan.txt --set nodes=8 --json
mabeam export platform --preset --until 20s --format perfetto --out trace.json`;
const BUG_EXAMPLES = `mabeam campaign --plant raft_small_quorum    # search for one
mabeam campaign --plant all                  # search for each in turn
mabeam run learning-cluster --defect raft_small_quorum
mabeam roadmap --only async_auctions --defect bids_not_cast
mabeam run compute-market --defect bids_not_cast --summary`;

/** The Markdown of each page, by its file name. */
export async function referencePages(): Promise<Map<string, string>> {
  const seedOf = (id: string): number => SEEDED_BUGS.find((bug) => bug.id === id)?.seed ?? 1;
  const pages: Readonly<Record<string, Page>> = {
    api: { head: apiPage() },
    cli: { head: await cliPage() },
    "elixir-differences": {
      head: "# Differences from Elixir\n\nWhere [the simulator's Elixir](docs/elixir.md) does not behave as Elixir on the BEAM does.",
    },
    "elixir-functions": { head: await elixirFunctionsPage() },
    formats: {
      head: "# Formats\n\nThe fields of files and of JSON output. A `?` marks a field that may be absent.",
      tables: { Exports: exportTable() },
    },
    glossary: { head: glossaryPage() },
    invariants: { head: invariantsPage() },
    labs: { head: labsPage() },
    limits: { head: "# Numeric limits\n\nThe guide has [the other limits](docs/limits.md)." },
    parameters: { head: parametersPage() },
    plans: { head: plansPage() },
    scenarios: { head: asMarkdown(SUMMARIES) },
    "seeded-bugs": {
      head: blocks(
        "# Seeded bugs",
        "Search for a bug, or switch it on in one run:",
        fenced("sh", BUG_EXAMPLES),
      ),
      tables: {
        "Bugs that a criterion catches": criterionBugTable(),
        "Seeds that find them": pageText("", seedOf).replace(/^## .*\s*/, ""),
      },
    },
  };
  const comments = taggedComments(join(root, "src"));
  for (const { page, file } of comments) ensure(pages[page], `${file}: the reference has no page "${page}"`);
  return new Map(
    Object.entries(pages).map(([name, { head, tables = {} }]) => {
      const sections = sectionsOf(comments, name);
      for (const [title, rows] of Object.entries(tables))
        sections.set(title, blocks(sections.get(title) ?? "", rows));
      const rest = [...sections].map(([title, body]) => blocks(`## ${title}`, body));
      return [`${name}.md`, `${NOTICE}\n\n${withRelativeLinks(blocks(head, rest))}\n`];
    }),
  );
}

async function cliPage(): Promise<string> {
  const overview = ALL_GROUPS.map(({ title, subcommands }) =>
    table(
      [title, "what it does"],
      subcommands.map(({ name, summary }) => [`[${code(name)}](#mabeam-${name})`, summary]),
    ),
  );
  const sections: string[] = [];
  for (const { name, load } of SUBCOMMANDS) {
    const { usage } = await load();
    const pages = [...new Set(usage.match(/docs\/[\w/-]+\.md(#[\w-]+)?/g))];
    sections.push(
      `## mabeam ${name}`,
      fenced("text", usage),
      pages.length === 0 ? "" : `See ${pages.join(", ")}.`,
    );
  }
  return blocks(
    "# Command line",
    "Each section is what `mabeam SUBCOMMAND --help` prints. The [README](README.md) says how to get the command.",
    fenced("sh", CLI_EXAMPLES),
    overview,
    sections,
  );
}

/** Each term has a heading, so that the search ranks its definition first. */
/** Helper modules that Elixir does not have. */
const INTERNAL = ["Access.Path", "Application.Master", "Application.Root", "Registry.Locks", "Task.Stream"];

async function elixirFunctionsPage(): Promise<string> {
  const { library } = await loadElixir();
  const rows = [...library.names].sort().flatMap((module) => {
    const { functions } = ensure(library.find(module), `the library lacks ${module}`);
    if (/^elixir(_|$)/.test(module) || functions.has("__impl__/1") || INTERNAL.includes(moduleText(module)))
      return [];
    const isHidden = (name: string): boolean =>
      name.startsWith("__") || (functions.has("__protocol__/1") && name.startsWith("impl_for"));
    const listed = [...functions.values()].filter(({ name, kind }) => !kind.endsWith("p") && !isHidden(name));
    const names = groupsOf(listed, ({ name }) => name)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, some]) => code(`${name}/${some.map(({ arity }) => arity).sort()}`));
    return names.length === 0 ? [] : [[code(moduleText(module)), names.join(" ")]];
  });
  return blocks(
    "# Elixir: supported functions",
    "The functions and macros of [the simulator's Elixir](docs/elixir.md), with their arities.",
    table(["module", "functions"], rows),
  );
}
