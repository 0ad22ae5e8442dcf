/** Runs an Elixir draft as `iex -S mix` would. The shell shows such a run in the Playground. */

import { entriesOfPaste, readPastedTranscript } from "#elixir/console/pasted-transcript.ts";
import { callsPlatform } from "#elixir/console/platform-code.ts";
import { definesAgents } from "#elixir/project/files.ts";
import { attach } from "#worker/attachments/attach.ts";
import { labIdIn } from "#worker/labs/lab-files.ts";
import { approveCode } from "#worker/sandbox/approval.ts";
import { prepareSandbox } from "#worker/sandbox/prepare.ts";
import { isSessionRun } from "#worker/session-file.ts";
import { CODE_PARAMETER, ELIXIR_APPLICATION, type UserCode } from "#worker/user-code.ts";
import { approveLines } from "../../state/approved-lines.ts";
import { untilState } from "../../state/arrival.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import type { TimedAction } from "../../state/input-codec.ts";
import type { Session } from "../../state/session.ts";
import { defaultAddress } from "../../state/session-address.ts";
import { isLocked } from "../../state/ui-store.ts";
import { runOnLandingRun } from "../console/landing-console.ts";
import { entriesOfNotebook } from "../notebook/cell-entries.ts";
import { NOTEBOOK_ENDING } from "../notebook/notebook-file.ts";
import { openDraft } from "./drafts.ts";
import { isVotingPolicy } from "./languages.ts";
import { LOCKED, type RunResult, refusal, runDraft } from "./run-draft.ts";
import { sessionCodeOf } from "./session-code.ts";

interface ElixirRun {
  /** In place of those that the draft has itself. They count as approved. */
  readonly entries?: readonly string[] | undefined;
  readonly nodes?: number | undefined;
  /** The run waits at its start, for inputs that the caller gives. */
  readonly isPaused?: boolean;
  /** Called once the code has compiled. The run does not open if it answers false. */
  readonly beforeOpening?: (code: string, entries: readonly string[]) => boolean;
}

export const FIRST_NODE = "n1";

/** The inputs that put these entries into the first console's queue. */
export const queuedAtStart = (entries: readonly string[]): readonly TimedAction[] =>
  entries.map((text, index) => ({ atUs: index + 1, action: { kind: "console", target: FIRST_NODE, text } }));

/** A notebook's cells, or a transcript's entries. */
function entriesIn({ fileName, text }: UserCode): readonly string[] {
  if (NOTEBOOK_ENDING.test(fileName)) return entriesOfNotebook(text);
  return readPastedTranscript(text)?.entries.map((entry) => entry.text) ?? [];
}

/** Whether the draft is a script or a transcript that calls the platform's modules without defining them. */
export function needsLandingRun({ fileName, text }: UserCode): boolean {
  return !NOTEBOOK_ENDING.test(fileName) && callsPlatform(entriesOfPaste(text).join("\n"));
}

/** For tests, a cluster and other runs that the Playground does not show. The editor has their output and warnings. */
export async function runBesideEditor(session: Session, draft: UserCode): Promise<RunResult> {
  const wasBeside = uiStore.getState().editorOpen;
  const result = await runDraft(session, draft);
  if (result.error === undefined && !wasBeside) {
    openDraft(draft.fileName);
    // The page of a user's own agents has their code itself.
    if (uiStore.getState().lens !== "team") uiStore.setState({ editorOpen: true });
  }
  return result;
}

export async function runElixir(
  session: Session,
  draft: UserCode,
  options: ElixirRun = {},
): Promise<RunResult> {
  const reference = attach(draft.fileName, draft.text);
  if (isLocked(uiStore, "scenario")) return { reference, error: LOCKED };
  const { fileName, text } = sessionCodeOf(draft);
  if (text === draft.text && (labIdIn(text) !== undefined || isVotingPolicy(text) || definesAgents([draft])))
    return runBesideEditor(session, draft);
  if (needsLandingRun(draft))
    return (await runOnLandingRun(session, entriesOfPaste(draft.text))) ? { reference } : refusal(reference);
  const code = attach(fileName, text);
  approveCode(code);
  const loaded = await prepareSandbox({ [CODE_PARAMETER]: code });
  if (!loaded.ok) return { reference, error: loaded.error, missingPackages: loaded.missingPackages };
  if (loaded.value !== ELIXIR_APPLICATION) return runBesideEditor(session, draft);
  const entries = options.entries ?? entriesIn(draft);
  // On a first visit, the run behind the Playground may still be opening.
  await untilState(runStore, ({ opened }) => opened !== undefined).catch(() => undefined);
  if (options.beforeOpening?.(code, entries) === false) return { reference };
  return (await openSession(session, code, entries, options)) ? { reference } : refusal(reference);
}

async function openSession(
  session: Session,
  code: string,
  entries: readonly string[],
  { nodes, isPaused = false }: ElixirRun,
): Promise<boolean> {
  approveLines(entries);
  const { run } = runStore.getState().assigns;
  const { lens, playground } = uiStore.getState();
  const isRepeated = run !== undefined && playground === null && isSessionRun(run.parameters);
  const address = {
    ...defaultAddress([ELIXIR_APPLICATION]),
    ...(isRepeated ? { seed: run.seed, lens } : { lens: "supervision" as const }),
    parameters: { ...(nodes !== undefined && { nodes }), [CODE_PARAMETER]: code },
    inputs: queuedAtStart(entries),
  };
  if (!(await session.openLink(address, !isPaused))) return false;
  // The page reports a worker that fails meanwhile.
  await untilState(
    runStore,
    ({ assigns, opened }) => assigns.timeline?.runId === opened?.id && assigns.run?.seekPercent === null,
  ).then(
    () => (isPaused ? undefined : session.console.stepToAnswer(FIRST_NODE)),
    () => undefined,
  );
  return true;
}
