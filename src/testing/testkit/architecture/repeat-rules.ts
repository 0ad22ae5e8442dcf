/** The rule against writing again what a shared helper does. */
import { isTest, isTestkit, type Violation } from "./layers.ts";
import type { SourceFile } from "./syntax.ts";

/** Labs have only the public API. The phones of a live class load nothing of the simulator. */
const EXEMPT = /^src\/(scenarios\/[^/]+\/labs|course\/class\/(model|phone)|beam\/base)\//;

const OWN_TABLES = new RegExp(
  `/(${[
    // The shared parts. The grid draws only the rows that are in view.
    "plain-table|data-grid",
    // A document that is built as a string.
    "html-replay",
    // A matrix in which each cell has a style of its own.
    "confusion-matrix",
    // Groups of rows, with cells that span columns.
    "criteria-table|node-views|stored-history",
  ].join("|")})\\.tsx?$`,
);

const REPEATS: readonly { readonly pattern: RegExp; readonly message: string; readonly except?: RegExp }[] = [
  { pattern: /const (SECOND|SECOND_US|US_PER_S) =/g, message: "import SECOND_US from #beam/base" },
  { pattern: /(?<![\w\\])n\$\{[^{}]* \+ 1\}/g, message: "use nodeName from #beam/base" },
  {
    pattern: /=== 1 \? ("" : "e?s"|"1 ([a-z ]+)" : `\$\{[\w.]+\} \2e?s`)/g,
    message: "use pluralize from #beam/base",
  },
  {
    pattern: /\.slice\(0, -1\)\.join\(", "\)\} (and|or) |Intl\.ListFormat/g,
    message: "use listed from #beam/base",
  },
  { pattern: /<table\b/g, message: "use PlainTable or Table from #dashboard/parts", except: OWN_TABLES },
  {
    pattern: /^import \{[^}]*\bWorker\b[^}]*\} from "node:worker_threads"/gm,
    message: "start a thread with cli/thread.ts",
    // Python's thread is called synchronously, and must not keep the process alive.
    except: /^src\/cli\/(thread|python\/python-thread)\.ts$/,
  },
];

export function checkRepeats({ path, lineAt }: SourceFile, text: string): Violation[] {
  if (isTest(path) || isTestkit(path) || EXEMPT.test(path)) return [];
  return REPEATS.filter(({ except }) => !except?.test(path)).flatMap(({ pattern, message }) =>
    [...text.matchAll(pattern)].map(({ index }) => ({ rule: "repeat", path, line: lineAt(index), message })),
  );
}
