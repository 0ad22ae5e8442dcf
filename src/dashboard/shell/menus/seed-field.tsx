/** The seed of the run. Typing another and pressing Enter restarts the run with it. */

import { partsOff } from "../../state/display.ts";
import { useRun, useUi } from "../../state/hooks.ts";
import { useSession } from "../../state/session-context.tsx";
import { parseSeed } from "../../state/url-state.ts";
import { useDraft } from "./use-draft.ts";

const HIDDEN_BY = ["seed", "lock-seed", "tools", "lock-tools"];

export function useIsSeedHidden(): boolean {
  return useUi(({ display }) => partsOff(display).some((part) => HIDDEN_BY.includes(part)));
}

export function SeedField() {
  const session = useSession();
  const seed = useRun((run) => run.seed);
  const { draft, problem, inputId, problemId, submit, field } = useDraft({
    parse: parseSeed,
    take: (typed) => typed !== seed && void session.openRun({ seed: typed }),
  });
  if (useIsSeedHidden()) return null;
  return (
    <form className="control-row menu-field" onSubmit={submit}>
      <label htmlFor={inputId}>Seed</label>
      <input
        {...field}
        inputMode="numeric"
        size={10}
        value={draft ?? seed ?? ""}
        title="The same scenario and seed always give the same run. Enter opens it."
      />
      {problem === null ? null : (
        <p id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
