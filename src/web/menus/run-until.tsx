/** A field for the time at which the run pauses automatically. Empty means never. */
import { parseTime } from "../../engine/world/faults/quantities.ts";
import { useSession } from "../shell/session-context.tsx";
import { useRun } from "../state/hooks.ts";
import { writeSeconds } from "../state/virtual-time.ts";
import { useDraft } from "./use-draft.ts";

export function RunUntil() {
  const session = useSession();
  const untilUs = useRun((run) => run.untilUs);
  const isOpen = useRun(() => true) ?? false;
  const { draft, problem, inputId, problemId, submit, field } = useDraft({
    parse: (text) => {
      const time = parseTime(text);
      return time.ok ? time.value : time.error;
    },
    take: (us) => void session.transport({ kind: "run_until", us }),
  });
  return (
    <form className="control-row menu-field" onSubmit={submit}>
      <label htmlFor={inputId}>Run until</label>
      <input
        {...field}
        inputMode="decimal"
        placeholder="–"
        disabled={!isOpen}
        value={draft ?? (untilUs === null ? "" : writeSeconds(untilUs))}
        title="Virtual time in seconds at which the run pauses. Press Enter to run."
      />
      <span aria-hidden="true">s</span>
      {problem === null ? null : (
        <p id={problemId} role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
