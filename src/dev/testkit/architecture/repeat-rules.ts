/** The rule against writing again what a shared helper does. */
import { isTest, isTestkit, type Violation } from "./layers.ts";
import type { SourceFile } from "./syntax.ts";

/** Labs have only the public API, and the phones of a live class load nothing of the engine. */
const EXEMPT =
  /^src\/((features|scenarios\/[^/]+)\/[^/]+\/labs|teaching\/class\/(model|phone)|engine\/base)\//;

const REPEATS: readonly { readonly pattern: RegExp; readonly message: string; readonly except?: RegExp }[] = [
  { pattern: /const (SECOND|SECOND_US|US_PER_S) =/g, message: "import SECOND_US from engine/base" },
  { pattern: /(?<![\w\\])n\$\{[^{}]* \+ 1\}/g, message: "use nodeName from engine/base" },
  { pattern: /=== 1 \? "" : "e?s"/g, message: "use pluralize from engine/base" },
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
