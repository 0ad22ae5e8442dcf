/** The run that the quiz is about. The draft outlives the open run, and its questions make no sense on another one. */

import { useEffect } from "react";
import { useStore } from "zustand";
import { migrateParameters } from "#beam/world/migration.ts";
import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { runStore, useAssigns, useRun } from "#dashboard/state/hooks.ts";
import { writeInputs } from "#dashboard/state/input-codec.ts";
import { addressOfHash, changedHash } from "#dashboard/state/run-spec.ts";
import type { Session } from "#dashboard/state/session.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { readParameters, writeSetting } from "#dashboard/state/settings-codec.ts";
import type { InputRecord, RunSettings } from "#worker/protocol.ts";
import { benchStore } from "./bench-store.ts";
import { withoutTallies } from "./class-link.ts";

/** Interventions are left out, because the teacher adds them while writing the questions. */
export function runKey(run: { readonly scenario: string; readonly seed: number } | undefined): string {
  return run === undefined ? "" : `${run.scenario} ${run.seed}`;
}

/** The same for a run and for its link, which normalises values, and may leave out defaults or name retired parameters. */
function settingsKey({ parameters = {}, defects = [] }: RunSettings): string {
  const fields = new Map([["set", Object.entries(parameters).map(writeSetting).join(";")]]);
  const specs = runStore.getState().assigns.run?.parameterSpecs ?? [];
  const overrides = overridesIn(specs, migrateParameters(specs, readParameters(fields, []).parameters ?? {}));
  return JSON.stringify([Object.entries(overrides).sort(), defects.toSorted()]);
}

/** A hand-written link may have an action's fields in any order. */
function inputKey({ atUs, action }: InputRecord): string {
  return writeInputs([{ atUs, action: Object.fromEntries(Object.entries(action).sort()) as typeof action }]);
}

/** The link to the quiz's run, if another one is open. The quiz's run with further interventions is still its run. */
export function otherQuizRun(session: Session): string | undefined {
  const { hash, questions } = benchStore.getState();
  const address = hash === "" || questions.length === 0 ? null : addressOfHash(hash, runStore);
  if (address === null) return undefined;
  const { run, timeline } = runStore.getState().assigns;
  const inputs = new Set(withoutTallies(timeline?.inputs ?? []).map(inputKey));
  const isOpen =
    runKey(address) === runKey(run) &&
    withoutTallies(address.inputs).every((input) => inputs.has(inputKey(input))) &&
    settingsKey(address) === settingsKey(session.client.settings());
  return isOpen ? undefined : hash;
}

export function useOtherQuizRun(): string | undefined {
  useStore(benchStore);
  useRun(runKey);
  useRun((run) => run.parameters);
  useRun((run) => run.defects);
  useAssigns("timeline", (timeline) => timeline.inputs);
  return otherQuizRun(useSession());
}

export function adoptOpenRun(session: Session): void {
  const inputs = withoutTallies(session.client.inputs());
  const hash = changedHash(session.linkHash(), { inputs }, runStore);
  if (hash !== null) benchStore.setState({ hash });
}

/** Opens the quiz's run, paused at this time, unless it is open. False if it could not be opened. */
export async function openQuizRun(session: Session, atUs: number): Promise<boolean> {
  const hash = otherQuizRun(session);
  const address = hash === undefined ? null : addressOfHash(hash, runStore);
  return address === null || session.openLink({ ...address, atUs, untilUs: null }, false);
}

/** Keeps the interventions of the quiz's run. The same scenario, opened afresh, does not erase them. */
export function useQuizInterventions(): void {
  const session = useSession();
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs);
  useEffect(() => {
    const isQuizRun = benchStore.getState().hash !== "" && otherQuizRun(session) === undefined;
    if (isQuizRun && withoutTallies(inputs ?? []).length > 0) adoptOpenRun(session);
  }, [session, inputs]);
}

export function OtherRunNote() {
  const session = useSession();
  const { questions } = useStore(benchStore);
  if (useOtherQuizRun() === undefined) return null;
  return (
    <div className="slab teach-note">
      <p role="status">Your questions were written for another scenario, seed, setting or fault.</p>
      <div className="control-row">
        <Button onPress={() => void openQuizRun(session, questions[0]?.atUs ?? 0)}>
          Open the quiz’s run
        </Button>
        <Button onPress={() => adoptOpenRun(session)}>Use this run</Button>
      </div>
    </div>
  );
}
