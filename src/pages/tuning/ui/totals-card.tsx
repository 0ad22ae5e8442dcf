/** The totals of the open run and of its repeats, as bars on one scale. */

import type { CSSProperties, ReactNode } from "react";
import { formatCount } from "../../../analysis/figures/numbers.ts";
import type { Band } from "../../../analysis/variants/band.ts";
import { capitalisedName } from "../../shared/view/messages.ts";
import type { TuningData } from "../view/assigns.ts";
import { compareGoals, type Standing, type Standings } from "./standings.ts";
import { describeTrialLosses } from "./verdict.ts";
import { formatValue, nameValue, TUNER_TITLES } from "./words.ts";

interface TotalsCardProps {
  readonly data: TuningData;
  readonly standings: Standings;
  readonly band: Pick<Band, "progress" | "isComplete" | "problem" | "untilS">;
}

interface Row {
  readonly id: string;
  readonly title: string;
  readonly run: Standing | null;
  readonly note?: string;
  readonly hint?: string;
}

/** On a busy machine the other runs fall behind a playing run. From this lag on, the card says how far its totals reach. */
const LAG_S = 3;

function nameTotals({ standings, data: { objectives } }: TotalsCardProps): string {
  if (standings.unit === "requests") return "Late or failed requests";
  return objectives.length === 1 ? `Misses of “${objectives[0]}”` : "Misses of the objectives";
}

function listRows({ data: { variable, tuner }, standings, band }: TotalsCardProps): readonly Row[] {
  const { agents, best, chosen, untuned, builtIn } = standings;
  const noun = nameValue(variable);
  const formatFixed = (run: Standing | null): string =>
    run?.value == null ? "" : formatValue(variable, run.value);
  return [
    { id: "agents", title: TUNER_TITLES[tuner], run: agents },
    ...(builtIn ? [{ id: "built-in", title: "Built-in tuner", run: builtIn }] : []),
    {
      id: "best",
      title: `Best fixed ${noun}`,
      run: best,
      note:
        best || band.isComplete
          ? formatFixed(best)
          : `${band.progress.done} of ${band.progress.total} runs done`,
      hint: `Chosen in hindsight, among the ${noun}s that were run. The other variables keep their initial values.`,
    },
    ...(chosen ? [{ id: "chosen", title: `Your ${noun}`, run: chosen, note: formatFixed(chosen) }] : []),
    {
      id: "untuned",
      title: "No tuning",
      run: untuned,
      note: `stays at ${formatValue(variable, untuned?.value ?? variable.spec.initial)}`,
    },
  ];
}

export function TotalsCard(props: TotalsCardProps): ReactNode {
  const { standings, band } = props;
  const { sent, rule } = standings;
  const isLagging = props.data.spanS[1] - band.untilS >= LAG_S;
  const rows = listRows(props);
  const trialLosses = describeTrialLosses(props.data, standings, band.untilS);
  const most = Math.max(1, ...rows.map(({ run }) => run?.lost ?? 0));
  return (
    <section
      className="part-card tuning-totals"
      aria-label="Totals"
      aria-busy={!band.isComplete && band.problem === null}
    >
      <header>
        <h3>{nameTotals(props)}</h3>
        <span className="hint">{isLagging ? `up to ${band.untilS}\u00a0s` : `of ${formatCount(sent)}`}</span>
      </header>
      <dl>
        {rows.map(({ id, title, run, note, hint }) => (
          <div key={id} data-run={id} title={hint}>
            <dt>
              {title} <small>{note}</small> {run?.breaksConstraint && <em>breaks a constraint</em>}
              {run?.problem != null && band.problem === null && <em>{`stopped: ${run.problem}`}</em>}
            </dt>
            <dd style={{ "--share": (run?.lost ?? 0) / most } as CSSProperties}>
              {run?.lost != null
                ? formatCount(run.lost)
                : (run?.problem ?? band.problem) === null
                  ? "…"
                  : "–"}
            </dd>
          </div>
        ))}
      </dl>
      {trialLosses && <p className="tuning-trial-losses">{trialLosses}</p>}
      {props.data.isOwnService &&
        compareGoals(standings).map(({ text }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a run's goals keep their order.
          <p key={at} className="hint">{`${capitalisedName(text)}.`}</p>
        ))}
      {rule?.lost != null && (
        <p
          className="hint"
          title="AIMD: it adds one while more than a batch is waiting, and takes off a tenth while batches are under half full. It needs no vote."
        >
          {`A hand-written rule loses ${formatCount(rule.lost)}.`}
        </p>
      )}
    </section>
  );
}
