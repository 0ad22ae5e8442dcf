/**
 * The tallies of the live class and those in the run's journal, newest first. One that lies ahead in the run shows only its
 * question, until the run gets there.
 */
import { isSameAction } from "#beam/world/faults/action.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { formatTime } from "#dashboard/parts/widgets/format.ts";
import { uiStore, useAssigns, useRun } from "#dashboard/state/hooks.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { CopyRows } from "../teach/copy-rows.tsx";
import { HistogramBars } from "../teach/histogram.tsx";
import { barsOfTally, rowsOfTallies, type Tally } from "./tally.ts";

interface Props {
  /** Those of the live class. */
  readonly own?: readonly Tally[] | undefined;
  /** The round of the live class whose tally is on the screen already. */
  readonly except?: number | undefined;
}

export function RecordedTallies({ own = [], except }: Props) {
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs) ?? [];
  const recorded = inputs.flatMap(({ atUs, action }) =>
    action.kind === "class_tally" ? { atUs, tally: action } : [],
  );
  const others = recorded.filter(({ tally }) => !own.some((one) => isSameAction(one, tally)));
  const timeOf = (one: Tally) => recorded.find(({ tally }) => isSameAction(one, tally))?.atUs;
  const earlier = own
    .filter(({ round }) => round !== except)
    .map((tally) => ({ atUs: timeOf(tally), tally }));
  const all = [...others.map(({ tally }) => tally), ...own];
  if (all.length === 0) return null;
  return (
    <>
      {[...others, ...earlier].reverse().map(({ atUs, tally }) => (
        <Recorded key={`${atUs} ${tally.round}`} atUs={atUs} tally={tally} />
      ))}
      <div className="teach-part">
        <CopyRows rows={rowsOfTallies(all)} />
      </div>
    </>
  );
}

/** `atUs` is undefined for a question about a chapter or another run. */
function Recorded({ atUs, tally }: { readonly atUs: number | undefined; readonly tally: Tally }) {
  const session = useSession();
  const isReached = useRun((run) => run.nowUs >= (atUs ?? 0)) ?? true;
  const goTo = (us: number): void => {
    uiStore.setState({ course: null });
    void session.transport({ kind: "seek", us });
  };
  return (
    <section className="histogram">
      <div className="bench-row">
        <h3>{tally.question}</h3>
        {atUs === undefined ? null : (
          <Button onPress={() => goTo(atUs)}>{`Go to ${formatTime(atUs)}`}</Button>
        )}
      </div>
      <p className="hint">{isReached ? `${tally.students} answered` : "Asked later in the run"}</p>
      {isReached ? <HistogramBars bars={barsOfTally(tally)} /> : null}
    </section>
  );
}
