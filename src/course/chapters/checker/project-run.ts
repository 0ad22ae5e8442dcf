/** Does for a figure of a user's code what the page's sandboxes do: loads its scenario, and diagnoses a project for the page that shows that. */

import type { Run } from "#analysis/run/run.ts";
import { readResource } from "#api/node/resources.ts";
import { checkCode } from "#api/user-code/check.ts";
import { createDiagnosisHost } from "#api/user-code/elixir/diagnosis-host.ts";
import { scenarioOfElixir } from "#api/user-code/elixir/load-elixir.ts";
import { installScenario } from "#api/user-code/install.ts";
import { ensure } from "#beam/base/index.ts";
import { provideScenario } from "#catalog/load-scenario.ts";
import { accepted } from "#dashboard/parts/figures/connection.ts";
import type { FigureSpec } from "#dashboard/parts/figures/spec.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { storedBytes } from "#worker/attachments/store.ts";
import { answerOf, diagnosisOf } from "#worker/diagnosis/client.ts";
import { projectIn } from "#worker/diagnosis/projects.ts";
import { openSpec } from "#worker/open-spec.ts";
import { isProjectScenario } from "#worker/user-code.ts";

export async function openProject(spec: FigureSpec): Promise<Run> {
  const project = ensure(projectIn(spec.parameters), "the figure's code is attached");
  if (isProjectScenario(spec.scenario) && spec.page === "diagnosis")
    await diagnosisOf(spec.parameters, spec.seed, (_reference, seed, hear) => {
      void createDiagnosisHost(project, () => undefined)
        .diagnose(seed)
        .then(answerOf)
        .then(hear);
      return () => undefined;
    })?.result;
  const scenario = isElixirFile(project.fileName) ? await scenarioOfElixir(project) : checkCode(project);
  if (!isElixirFile(project.fileName) && scenario.id !== spec.scenario)
    throw new Error("a figure's TypeScript must end with “export default definePlatform(…)”");
  installScenario(scenario);
  try {
    return accepted(await openSpec(spec, async (name) => storedBytes(name) ?? readResource(name)));
  } finally {
    provideScenario(undefined);
  }
}
