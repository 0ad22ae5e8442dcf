/** Writes a journal for each observed finding, which opens at its moment. */

import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attachText, readResources } from "#api/node/resources.ts";
import { note } from "#api/node/subcommand.ts";
import type { DiagnosedScenario, PreparedDiagnosis } from "#api/user-code/elixir/diagnose.ts";
import { installScenario } from "#api/user-code/install.ts";
import { ensure } from "#beam/base/index.ts";
import { type Journal, journalOf } from "#beam/world/journal.ts";
import { World } from "#beam/world/world.ts";
import type { Finding, Moment } from "#elixir/diagnosis/report.ts";
import { bundleOf } from "#elixir/project/bundle.ts";
import { CODE_PARAMETER } from "#worker/user-code.ts";

export interface ReportedFinding extends Finding {
  /** The path of the journal of an observed one. */
  readonly journal?: string;
}

interface Options {
  readonly fileName: string;
  /** Without one the journals go to a new temporary folder. */
  readonly folder: string | undefined;
  readonly includesPrivate: boolean;
}

/** Moments of one run share its replay while they come in order. */
function journalMaker(
  diagnosed: DiagnosedScenario,
  { fileName, includesPrivate }: Options,
): (moment: Moment) => Journal {
  const reference = attachText(fileName, bundleOf(diagnosed.files));
  const scenario = installScenario(diagnosed.scenario, reference);
  let first: Journal | undefined;
  let world: World | undefined;
  let run = "";
  return ({ seed, parameters: own, events }) => {
    if (world === undefined || run !== JSON.stringify(own) || world.events > events) {
      run = JSON.stringify(own);
      const parameters = { ...own, [CODE_PARAMETER]: reference };
      const resources = readResources(scenario, parameters);
      world = new World({ scenario, seed, parameters, resources, isLean: true });
    }
    while (world.events < events && world.step());
    // The diagnosis has made every run already, so all journals can share the files that were read.
    first ??= journalOf(world, includesPrivate);
    const parameters = { ...first.parameters, ...own };
    return { ...first, parameters, untilUs: world.nowUs, events: world.events, hash: world.hash() };
  };
}

export function withJournals(
  findings: readonly Finding[],
  { scenarios }: PreparedDiagnosis,
  options: Options,
): readonly ReportedFinding[] {
  if (!findings.some(({ observed }) => observed)) return findings;
  const target = options.folder ?? mkdtempSync(join(tmpdir(), "mabeam-diagnose-"));
  mkdirSync(target, { recursive: true });
  const { application, test } = scenarios;
  const makers = {
    application: application && journalMaker(application, options),
    test: test && journalMaker(test, options),
  };
  let lacksCode = false;
  const reported = findings.map((finding, index) => {
    const { moment, kind } = finding;
    if (moment === undefined) return finding;
    const journal = ensure(makers[moment.run], "a moment is of a scenario that ran")(moment);
    const path = join(target, `${index + 1}-${kind}.json`);
    writeFileSync(path, `${JSON.stringify(journal, null, 2)}\n`);
    lacksCode ||= journal.attachments === undefined;
    return { ...finding, journal: path };
  });
  if (lacksCode) note(`the project is too large for a journal, so those in ${target} lack its code`);
  return reported;
}
