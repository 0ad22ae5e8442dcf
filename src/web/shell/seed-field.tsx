/** The seed of the run: one seed, one story. Typing another and pressing Enter opens that story from its start. */

import { useRun } from "../state/hooks.ts";
import { parseSeed } from "../state/url-state.ts";
import { useSession } from "./session-context.tsx";
import { useDraft } from "./use-draft.ts";
import "./seed-field.css";

export function SeedField() {
  const session = useSession();
  const seed = useRun((run) => run.seed);
  const { draft, problem, inputId, problemId, submit, field } = useDraft({
    parse: parseSeed,
    take: (typed) => typed !== seed && void session.openRun({ seed: typed }),
  });
  return (
    <form className="seed-field" onSubmit={submit}>
      <label htmlFor={inputId}>Seed</label>
      <input
        {...field}
        inputMode="numeric"
        size={10}
        value={draft ?? seed ?? ""}
        title="The same scenario and seed always give the same run. Enter opens it."
      />
      {problem === null ? null : (
        <p className="seed-problem" id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
