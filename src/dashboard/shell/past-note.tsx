/**
 * Warns that the view is not at the latest moment, says what an intervention would do, and offers a way back.
 *
 * Invariant: screen readers hear once that the view is in the past, but not the distance, which changes with every step.
 */

import { Icon } from "../parts/widgets/icon.tsx";
import { runStore, useAssigns } from "../state/hooks.ts";
import { useSession } from "../state/session-context.tsx";
import { pastWords, pastWordsShort } from "./strip-messages.ts";
import "./past-note.css";

export function PastNote({ isNarrow = false }: { readonly isNarrow?: boolean }) {
  const session = useSession();
  const words = useAssigns("timeline", isNarrow ? pastWordsShort : pastWords);
  const goBack = () => {
    const { timeline } = runStore.getState().assigns;
    if (timeline !== undefined) void session.transport({ kind: "seek", us: timeline.frontierUs });
  };
  return (
    <div className="past-note" data-past={words !== null}>
      <p>
        {words === null ? null : <span className="number">{words};</span>}{" "}
        <span role="status">
          {words === null ? "" : `acting ${isNarrow ? "starts a branch" : "here starts a new branch"}`}
        </span>
      </p>
      {words === null ? null : (
        <button
          type="button"
          className="button past-note-now"
          aria-label="Now: return to the latest time"
          title="Return to the latest time"
          onClick={goBack}
        >
          Now
          <Icon name="toNow" size={14} />
        </button>
      )}
    </div>
  );
}
