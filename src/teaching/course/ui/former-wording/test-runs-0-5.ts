/** What the picture of test runs said in 0.5.0, which did not call its durations means. */

import { formatCount } from "../../../../web/widgets/format.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type Variant = FormerInput<"test-runs">["assigns"]["variants"][number];

export function formerWords({ assigns: { variants }, run }: FormerInput<"test-runs">): FormerWords {
  const [sleeping, told] = variants;
  if (!sleeping || !told) return {};
  const { sleepMs = 0 }: { readonly sleepMs?: number } = run.parameters;
  const shows = [
    `Sleep ${sleepMs} ms: ${verdictOf(sleeping)}. Wait for a message: ${verdictOf(told)}. Runs with a sleep: ${sleeping.tests}, of which ${sleeping.failed} failed.`,
    "one run: how long the service took to start",
  ];
  if (sleeping.tests === 0 || told.tests === 0) return { shows };
  const other = `waiting for a message takes ${msText(told)} and ${told.failed === 0 ? "has never failed" : `fails in ${percentFailed(told)}`}`;
  const outcome =
    sleeping.failed === 0
      ? `Sleeping has not failed yet, but costs ${sleepMs} ms every time; ${other}.`
      : `The test that sleeps ${sleepMs} ms fails in ${percentFailed(sleeping)} of its runs, although the service is correct; ${other}.`;
  return { outcome, shows };
}

const msText = ({ meanUs }: Variant): string => `${Math.round((meanUs ?? 0) / 1_000)}\u00a0ms`;
const percentFailed = ({ failed, tests }: Variant): string => `${Math.round((100 * failed) / tests)}%`;

function verdictOf(variant: Variant): string {
  const { tests, failed } = variant;
  if (failed > 0) return `${formatCount(failed)} of ${formatCount(tests)} fail (${percentFailed(variant)})`;
  return tests === 0 ? "no test yet" : `none fails, ${msText(variant)} each`;
}
