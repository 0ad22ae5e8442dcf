/** The tallies in the run's journal, newest first. One that lies ahead shows only its question, until the run gets there. */
import { useSession } from "../../../../web/shell/session-context.tsx";
import { useAssigns, useRun } from "../../../../web/state/hooks.ts";
import { Button } from "../../../../web/widgets/button.tsx";
import { formatTime } from "../../../../web/widgets/format.ts";
import { HistogramBars } from "../teach/histogram.tsx";
import { barsOfTally, type Tally } from "./tally.ts";

/** `except` is the round whose tally is on the screen already. */
export function RecordedTallies({ except }: { readonly except?: number | undefined }) {
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs) ?? [];
  return inputs
    .flatMap(({ atUs, action }) =>
      action.kind === "class_tally" && action.round !== except ? (
        <Recorded key={`${atUs} ${action.round}`} atUs={atUs} tally={action} />
      ) : (
        []
      ),
    )
    .reverse();
}

function Recorded({ atUs, tally }: { readonly atUs: number; readonly tally: Tally }) {
  const session = useSession();
  const isReached = useRun((run) => run.nowUs >= atUs);
  return (
    <section className="histogram">
      <div className="bench-row">
        <h3>{tally.question}</h3>
        <Button onPress={() => void session.transport({ kind: "seek", us: atUs })}>
          {`Go to ${formatTime(atUs)}`}
        </Button>
      </div>
      <p className="lesson-hint">{isReached ? `${tally.students} answered` : "Asked later in the run"}</p>
      {isReached ? <HistogramBars bars={barsOfTally(tally)} /> : null}
    </section>
  );
}
