/** Runs a draft in place of the open run. */

import { ok, type Result } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { belongsToFile, type Parameters } from "#beam/world/scenario.ts";
import { loadLabLibrary } from "#catalog/course/tools.ts";
import { findCatalogId, folderOf, hasOwnTeam } from "#catalog/folders.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { definesAgents, isElixirFile, runsOnPlatform } from "#elixir/project/files.ts";
import { attach } from "#worker/attachments/attach.ts";
import {
  APPLICATION_PARAMETERS,
  DIAGNOSIS_SEED,
  isMixProject,
  liveCodeOf,
} from "#worker/diagnosis/projects.ts";
import { approvedParameters } from "#worker/labs/lab-client.ts";
import { LAB_PARAMETER, labFileName, labIdIn, labIn } from "#worker/labs/lab-files.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import { approveCode } from "#worker/sandbox/approval.ts";
import { prepareSandbox } from "#worker/sandbox/prepare.ts";
import {
  CODE_PARAMETER,
  codeIn,
  ELIXIR_APPLICATION,
  isProjectScenario,
  TESTS_SCENARIO,
  type UserCode,
} from "#worker/user-code.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { definesLab, placeOfLabFile } from "../../state/lab-file.ts";
import { firstPageOf, type PageId, pagesOf } from "../../state/navigation/index.ts";
import { openLabs } from "../../state/open-labs.ts";
import { specOfHash } from "../../state/run-spec.ts";
import type { Session } from "../../state/session.ts";
import { defaultAddress } from "../../state/session-address.ts";
import { isLocked } from "../../state/ui-store.ts";

export interface RunResult {
  readonly reference: string;
  readonly error?: string;
  /** The dependencies that the code lacks, if it has not compiled. */
  readonly missingPackages?: readonly string[] | undefined;
}

export const LOCKED = "This link does not allow another scenario.";

/** The pages that name an application's processes and a test's results. */
const FIRST_PAGES: ReadonlyMap<string, PageId> = new Map([
  [ELIXIR_APPLICATION, "supervision"],
  [TESTS_SCENARIO, "events"],
]);

/** A guess from the text, which spares the user a moment on another page. The run's first frame decides. */
function seemsToHaveTeam({ fileName, text }: UserCode): boolean {
  if (isElixirFile(fileName)) return definesAgents([{ text }]);
  return /\bdefineFeature\(\{[\s\S]*\bagents: /.test(text.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, ""));
}

function firstPageOfCode(scenario: string, code: UserCode): PageId {
  if (scenario === DEFAULT_SCENARIO.id && seemsToHaveTeam(code))
    return /\b(requests: [[{]|setting: ")/.test(code.text) ? "overview" : "team";
  if (scenario === ELIXIR_APPLICATION && isMixProject(code)) return "distribution";
  // Any other Elixir runs on the platform, as a feature, a team of agents or a voting policy.
  const isPolicy = isElixirFile(code.fileName) && !runsOnPlatform([code]);
  return (
    FIRST_PAGES.get(scenario) ??
    (isPolicy ? "policy" : firstPageOf(scenario, { [CODE_PARAMETER]: code.fileName }))
  );
}

/** Starts the open run of a lab again with this solution. The stage, the seed, the faults and the page stay. */
export async function repeatLabRun(session: Session, { fileName, text }: UserCode): Promise<RunResult> {
  const reference = attach(fileName, text);
  if (isLocked(uiStore, "scenario")) return { reference, error: LOCKED };
  approveCode(reference);
  const { opened, assigns } = runStore.getState();
  const { lens, params } = uiStore.getState();
  const settings = session.client.settings();
  const parameters = { ...settings.parameters, [CODE_PARAMETER]: reference };
  const repeated = {
    ...settings,
    ...(opened && { seed: opened.seed }),
    ...(lens === "team" && { viewParams: params.team as Parameters }),
    ...{ parameters, lens, inputs: session.client.inputs(), speed: assigns.run?.speed ?? null },
  };
  const loaded = await prepareSandbox(parameters);
  if (!loaded.ok) return { reference, error: loaded.error };
  const isOpen = await session.openLink({ ...defaultAddress([loaded.value]), ...repeated }, true);
  return isOpen ? { reference } : refusal(reference);
}

function solvesOpenLab(session: Session, text: string): boolean {
  const [id, lab] = [labIdIn(text), labIn(session.client.settings().parameters)];
  return id !== undefined && lab !== undefined && fileNameOf(lab) === labFileName(id);
}

/** The further parameters that a lab's solution needs, from the list of labs. */
async function labOf(solution: UserCode): Promise<Result<Parameters>> {
  const id = labIdIn(solution.text);
  if (id === undefined) return ok({});
  const library = await tryLoadCode(loadLabLibrary);
  const lab = library.ok ? await library.value.labFileOf(id) : library;
  return lab.ok ? ok(approvedParameters({ lab: lab.value, solution })) : lab;
}

/** The seed stays, and so does the page while the scenario is the same. */
export async function runDraft(session: Session, { fileName, text }: UserCode): Promise<RunResult> {
  if (solvesOpenLab(session, text)) return repeatLabRun(session, { fileName, text });
  const reference = attach(fileName, text);
  if (isLocked(uiStore, "scenario")) return { reference, error: LOCKED };
  approveCode(reference);
  if (definesLab(text)) {
    openLabs(placeOfLabFile(text));
    return { reference };
  }
  const lab = await labOf({ fileName, text });
  if (!lab.ok) return { reference, error: lab.error };
  const loaded = await prepareSandbox({ ...lab.value, [CODE_PARAMETER]: reference });
  if (!loaded.ok) return { reference, error: loaded.error, missingPackages: loaded.missingPackages };
  const scenario = loaded.value;
  const fresh = defaultAddress([scenario]);
  const { run } = runStore.getState().assigns;
  const shown = uiStore.getState().lens;
  const first = LAB_PARAMETER in lab.value ? "lab" : firstPageOfCode(scenario, { fileName, text });
  const pages = run?.scenario === scenario ? pagesOf(run) : [];
  const lens = shown !== "diagnosis" && pages.includes(shown) && pages.includes(first) ? shown : first;
  // An edit may have changed the parameters of the user's own scenario, but not those of a built-in one, such as its data.
  const isBuiltOn =
    run?.scenario === scenario &&
    folderOf(findCatalogId({ scenario, parameters: { [CODE_PARAMETER]: reference } })) !== undefined;
  // The data of the learning agents does not suit a user's own.
  const inherits = isBuiltOn && (!seemsToHaveTeam({ fileName, text }) || hasOwnTeam(run));
  const kept = (inherits && specOfHash(session.linkHash(), runStore)?.parameters) || {};
  const isSameFile = fileNameOf(runStore.getState().code ?? "") === fileName;
  const choices = lens === "team" &&
    isSameFile && { viewParams: uiStore.getState().params.team as Parameters };
  const open = (given: Parameters): Promise<boolean> => {
    const parameters = { ...given, ...lab.value, [CODE_PARAMETER]: reference };
    return session.openLink({ ...fresh, ...choices, seed: run?.seed ?? fresh.seed, lens, parameters }, true);
  };
  // Only the files stay if the open run has no code, because a preset's features would change the user's design.
  // The same holds if an edit has removed a feature, whose parameters are then refused.
  const files = Object.entries(kept).filter(([name]) =>
    run?.parameterSpecs.some((spec) => spec.name === name && belongsToFile(spec)),
  );
  const keepsAll = codeIn(kept) !== undefined && files.length < Object.keys(kept).length;
  const isOpen = (keepsAll && (await open(kept))) || (await open(Object.fromEntries(files)));
  return isOpen ? { reference } : refusal(reference);
}

/** Opens a Mix project on its diagnosis. The live run is its application on one node. */
export async function diagnoseDraft(session: Session, project: UserCode): Promise<RunResult> {
  const reference = attach(project.fileName, project.text);
  if (isLocked(uiStore, "scenario")) return { reference, error: LOCKED };
  const { fileName, text } = liveCodeOf(project);
  const code = { [CODE_PARAMETER]: attach(fileName, text) };
  approveCode(code[CODE_PARAMETER]);
  const loaded = await prepareSandbox(code);
  if (!loaded.ok) return { reference, error: loaded.error, missingPackages: loaded.missingPackages };
  const scenario = loaded.value;
  if (!isProjectScenario(scenario)) return runDraft(session, project);
  const isApplication = scenario === ELIXIR_APPLICATION;
  const parameters = { ...(isApplication && APPLICATION_PARAMETERS), ...code };
  const address = { ...defaultAddress([scenario]), seed: DIAGNOSIS_SEED, parameters };
  const isOpen = await session.openLink({ ...address, lens: "diagnosis" }, true);
  return isOpen ? { reference } : refusal(reference);
}

/** The session gives its reason as a notice, which the editor may cover. */
export function refusal(reference: string): RunResult {
  const reason = uiStore.getState().notices.findLast(({ tone }) => tone === "problem")?.text;
  return { reference, error: reason ?? "The run could not be opened." };
}
