/** The Tuning page: the verdict, one variable against time, the totals, and the evidence of one decision. */

import { type CSSProperties, type ReactNode, useState } from "react";
import { formatCount } from "#analysis/figures/numbers.ts";
import { labelVariable } from "#analysis/narration/variable-wording.ts";
import type { Band } from "#analysis/variants/band.ts";
import { DAY } from "#analysis/variants/day.ts";
import { TUNER_TITLES } from "#analysis/variants/verdict.ts";
import { listed, pluralize } from "#beam/base/index.ts";
import type { Forecast } from "#mabeam/platform/index.ts";
import type { PageProps } from "../../../page.ts";
import { Page } from "../../../parts/page.tsx";
import { PlayButton } from "../../../parts/story-actions.tsx";
import { playDay } from "../../../parts/variants/play-day.ts";
import { useBand } from "../../../parts/variants/use-band.ts";
import { Button } from "../../../parts/widgets/button.tsx";
import { EmptyState } from "../../../parts/widgets/empty-state.tsx";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { useRun } from "../../../state/hooks.ts";
import { useSession } from "../../../state/session-context.tsx";
import { findGoodValues, useCanSearch } from "../../../tools/measure/open-sweep.ts";
import { capitalised, capitalisedName } from "../../shared/view/messages.ts";
import type { TuningData } from "../view/assigns.ts";
import { ActionsMenu } from "./actions-menu.tsx";
import { EvidenceCard } from "./evidence-card.tsx";
import { TuningPicture } from "./plot/tuning-picture.tsx";
import { buildScene, findSuggestion, findVisitorsValue } from "./scene.ts";
import { compareGoals, type Standing, type Standings } from "./standings.ts";
import { describeTrialLosses, findTuner, type Headline } from "./verdict.ts";
import { formatValue, nameValue } from "./words.ts";
import "./tuning-page.css";

export { loadTopicOf } from "./tuning-topic.tsx";

const OUTLOOKS: Readonly<Record<Forecast["outlook"], string>> = {
  likely: "Likely to win",
  close: "It could go either way",
  unlikely: "Unlikely to win",
};

function describeSuggestion(forecast: Forecast | null | undefined): string | undefined {
  if (forecast === null) return "The agents can measure no other value now.";
  return (
    forecast &&
    `${OUTLOOKS[forecast.outlook]}: on copies, ${forecast.inFavour} of ${pluralize(forecast.asked, "agent")} measured a gain.`
  );
}

export function PageComponent(props: PageProps<"tuning">): ReactNode {
  const { data } = props.assigns;
  return data === null ? (
    <EmptyState
      title="No variables yet"
      reason="This page follows a variable once a cluster of agents has agreed on one."
    />
  ) : (
    <Tuning {...props} data={data} />
  );
}

/** "Up to 3 s", while the other runs are behind. It then stays until a pause, because it would otherwise flash every second. */
function useReach(band: Band | null, { spanS }: TuningData, playing: boolean): string | undefined {
  const [wasShown, setShown] = useState(false);
  const isShown = (band !== null && band.untilS < Math.floor(spanS[1])) || (wasShown && playing);
  if (isShown !== wasShown) setShown(isShown);
  return isShown && band ? `Up to ${band.untilS}\u00a0s` : undefined;
}

function Tuning(props: PageProps<"tuning"> & { readonly data: TuningData }): ReactNode {
  const { data, params, act, select, playing } = props;
  const { variable, variables, evidence } = data;
  const push = usePush(props);
  const scenario = useRun((run) => run.scenario) ?? "";
  const fixed = findVisitorsValue(data, params);
  const others = useBand(variable.isLive ? variable.name : null, fixed, Math.floor(data.spanS[1]));
  const { scene, headline } = buildScene(data, others, fixed, scenario);
  const { standings, band } = scene;
  const reach = useReach(band, data, playing);
  return (
    <Page label="Tuning">
      <div className="tuning">
        <Intro {...{ data, headline, reach, scenario, act }} />
        <section className="part-card tuning-plot" aria-label="Plot">
          <select
            aria-label="Variable"
            value={variable.name}
            onChange={({ target }) => push({ variable: target.value, fixed: "", decision: "", suggest: "" })}
          >
            {variables.map((one) => (
              <option key={one.name} value={one.name}>
                {`${one.title === undefined ? one.name : capitalised(labelVariable(one))}${one.unit ? ` (${one.unit})` : ""}`}
              </option>
            ))}
          </select>
          <ActionsMenu {...{ data, fixed, push, act, select, playing }} />
          <TuningPicture
            scene={scene}
            hasTotals={false}
            onMove={(value) => push({ fixed: value, suggest: "" })}
            onSelect={(decision) => push({ decision })}
          />
        </section>
        <div className="tuning-side">
          {standings && band && <TotalsCard {...{ data, standings, band, reach }} />}
          {variable.isLive && others?.problem != null && (
            <p className="error-text" role="alert">{`The other runs have failed: ${others.problem}`}</p>
          )}
          {evidence && (
            <EvidenceCard {...{ data, evidence }} note={describeSuggestion(findSuggestion(data, params))} />
          )}
        </div>
      </div>
    </Page>
  );
}

interface IntroProps extends Pick<PageProps<"tuning">, "act"> {
  readonly data: TuningData;
  readonly headline: Headline;
  readonly reach: string | undefined;
  readonly scenario: string;
}

function Intro({
  data: { offers, isOwnService },
  headline: { sentences, tone, hasTotals },
  reach,
  scenario,
  act,
}: IntroProps): ReactNode {
  const session = useSession();
  const isBeaten = useCanSearch() && (tone === "bad" || tone === "warning");
  const offersDay = !isOwnService && scenario !== DAY.scenario;
  return (
    <div className="page-intro tuning-intro" data-tone={tone}>
      <p>
        {hasTotals && reach && `${reach}: `}
        {sentences[0]} <strong>{sentences[1]}</strong>
      </p>
      {/* The figures change with every second, so a screen reader hears only the verdict. */}
      <span className="visually-hidden" role="status">
        {tone === "pending" ? "" : sentences[0]}
      </span>
      <div className="page-intro-actions">
        {offersDay && (
          <Button
            variant="primary"
            hint="Two peaks of traffic, and slow machines between them"
            onPress={() => void playDay(session)}
          >
            Play a day
          </Button>
        )}
        {isBeaten && isOwnService && (
          <Button variant="primary" onPress={findGoodValues}>
            Find good values
          </Button>
        )}
        {offers.map(({ title, action }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a button that turns into its reverse keeps the focus.
          <PlayButton key={at} label={title} onPress={action && (() => act(action))} />
        ))}
      </div>
    </div>
  );
}

// The totals of the open run and of its repeats, as bars on one scale.

interface TotalsCardProps {
  readonly data: TuningData;
  readonly standings: Standings;
  readonly band: Pick<Band, "progress" | "isComplete" | "problem" | "untilS">;
  readonly reach: string | undefined;
}

interface Row {
  readonly id: string;
  readonly title: string;
  readonly run: Standing | null;
  readonly note?: string;
  readonly hint?: string;
}

function nameTotals({ standings, data: { objectives } }: TotalsCardProps): string {
  if (standings.unit === "requests") return "Late or failed requests";
  return objectives.length === 1 ? `Misses of “${objectives[0]}”` : "Misses of the objectives";
}

function listRows({ data, standings, band }: TotalsCardProps): readonly Row[] {
  const { variable, isFrozen, alsoTuned } = data;
  const { agents, best, chosen, untuned, builtIn } = standings;
  const noun = nameValue(variable);
  const formatFixed = (run: Standing | null): string =>
    run?.value == null ? "" : formatValue(variable, run.value);
  return [
    {
      id: "agents",
      title: TUNER_TITLES[findTuner(data)],
      run: agents,
      ...(isFrozen && alsoTuned.length > 0 && { note: `tunes ${listed(alsoTuned)}` }),
    },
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

function TotalsCard(props: TotalsCardProps): ReactNode {
  const { standings, band, reach } = props;
  const { sent, rule } = standings;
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
        <span className="hint">{reach?.toLowerCase() ?? `of ${formatCount(sent)}`}</span>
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
