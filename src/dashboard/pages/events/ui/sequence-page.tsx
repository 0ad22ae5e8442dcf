/** The run's newest messages as a sequence diagram. Selecting an event marks every row as before it, after it or concurrent. */

import { type ReactNode, useEffect } from "react";
import { isEventId } from "#beam/base/index.ts";
import type { SelectedEvent, SequenceAssigns } from "#worker/assigns/sequence.ts";
import type { PageProps } from "../../../page.ts";
import { useThrottled } from "../../../parts/charts/use-throttled.ts";
import { useWidth } from "../../../parts/charts/use-width.ts";
import { SequenceDiagram } from "../../../parts/sequence-diagram.tsx";
import { Button } from "../../../parts/widgets/button.tsx";
import { formatCount, formatTime } from "../../../parts/widgets/format.ts";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { counted } from "../../../parts/widgets/words.ts";
import { bindToRun } from "../../../state/bound-session.ts";
import { useSession } from "../../../state/session-context.tsx";
import "./sequence-page.css";

/** Rows that move faster cannot be read or pressed. */
const READ_INTERVAL_MS = 1_000;
const LIFELINE_PX = 120;

export function PageComponent(props: PageProps<"sequence">): ReactNode {
  const { selection, select, playing } = props;
  const session = useSession();
  const push = usePush(props);
  const assigns = useThrottled(props.assigns, playing ? READ_INTERVAL_MS : 0, props.params);
  const { participants, arrows, selected, page, nowUs } = assigns;
  const { ref, width } = useWidth<HTMLElement>();
  const room = Math.floor(width / LIFELINE_PX);
  const event = isEventId(selection) ? selection : "";
  useEffect(() => {
    // A process keeps its lifeline while one of its events is selected.
    const process = selection?.startsWith("<") && { with: selection };
    push({ select: event, other: "", page: null, ...process });
  }, [push, event, selection]);
  useEffect(() => {
    if (room > 0) push({ room });
  }, [push, room]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: these values change the rows.
  useEffect(() => {
    const row = ref.current?.querySelector('[data-relation="same"]');
    if (row) row.scrollIntoView?.({ block: "nearest" });
    else ref.current?.querySelector(".sequence-scroller")?.scrollTo?.({ top: Number.MAX_SAFE_INTEGER });
  }, [selected?.id, page, nowUs, participants.length, arrows.length, width]);
  const pick = async (id: string, isShifted: boolean): Promise<void> => {
    const bound = bindToRun(session);
    if (isShifted && selected !== null) return push({ other: id });
    select(id);
    if (!playing) return;
    // The run has gone on since these rows were drawn, and its traces may no longer hold them.
    await bound.transport({ kind: "pause" });
    await bound.transport({ kind: "seek", us: nowUs });
  };
  return (
    <section className="card page-card sequence-page" aria-label="Newest messages" ref={ref}>
      <Toolbar assigns={assigns} push={push} hasLocal={props.params["local"] === true} />
      {arrows.length === 0 ? (
        <p className="hint">No message has been sent yet.</p>
      ) : (
        <SequenceDiagram
          participants={participants}
          arrows={arrows}
          verb="Select"
          onGo={(...press) => void pick(...press)}
        />
      )}
      <section className="control-row" aria-label="Selected event">
        <div role="status">
          {selected !== null ? (
            <Selected {...selected} />
          ) : event !== "" ? (
            `${event} is not among the newest ${counted(assigns.events, "event")}.`
          ) : (
            "Select a row to see what happened before it, after it and concurrently."
          )}
        </div>
        {event !== "" && (
          <>
            <Button onPress={() => void session.transport({ kind: "seek_event", event })}>
              Go to this time
            </Button>
            <Button onPress={() => select(null)}>Clear</Button>
          </>
        )}
      </section>
    </section>
  );
}

interface ToolbarProps {
  readonly assigns: SequenceAssigns;
  readonly hasLocal: boolean;
  readonly push: ReturnType<typeof usePush>;
}

function Toolbar({ assigns: { mode, page, pages }, hasLocal, push }: ToolbarProps): ReactNode {
  return (
    <header className="control-row">
      <select
        aria-label="Lifelines"
        value={mode}
        onChange={({ target }) => push({ mode: target.value, page: null })}
      >
        <option value="nodes">Nodes</option>
        <option value="processes">Processes</option>
      </select>
      <Button pressed={hasLocal} onPress={() => push({ local: !hasLocal, page: null })}>
        Local events
      </Button>
      <Button disabled={page === pages - 1} onPress={() => push({ page: page + 1 })}>
        Earlier
      </Button>
      <Button disabled={page === 0} onPress={() => push({ page: page - 1 })}>
        Later
      </Button>
    </header>
  );
}

function Selected(selected: SelectedEvent): ReactNode {
  const { atUs, before, after, concurrent, clock, other } = selected;
  return (
    <>
      <p>
        {`The event at ${formatTime(atUs)}: ${counted(before, "event")} before, ${formatCount(after)} after, ${formatCount(concurrent)} concurrent. `}
        {other === null ? "Shift-click a second row." : <b>{describePair(other)}</b>}
      </p>
      <p className="hint">{`Vector clock: ${clock.map((entry) => entry.join("\u00a0")).join(", ")}`}</p>
    </>
  );
}

function describePair(other: NonNullable<SelectedEvent["other"]>): string {
  if (other.relation === "concurrent")
    return "The two are concurrent: neither could have influenced the other.";
  const path = other.messages === 0 ? "on the same lifeline" : `via ${counted(other.messages, "message")}`;
  return `It happened ${other.relation} the second, ${path}.`;
}
