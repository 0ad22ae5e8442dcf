/** The Agents page of a user's own team: a picture of the agents, their results and one field over time, and the selected agent's messages. */

import { type CSSProperties, type KeyboardEvent, memo, type ReactNode, use } from "react";
import { formatExactSeconds } from "#analysis/figures/numbers.ts";
import { canRunCode } from "#worker/published.ts";
import { isLabRun } from "#worker/user-code.ts";
import type { PageProps } from "../../../../page.ts";
import { useThrottled } from "../../../../parts/charts/use-throttled.ts";
import { Choice } from "../../../../parts/choice.tsx";
import { NextMessageButton } from "../../../../parts/figures/next-message-button.tsx";
import { Card, Page } from "../../../../parts/page.tsx";
import type { Stepping, TopicInput, TopicParts } from "../../../../parts/picture/contract.ts";
import { ReadOnlyRun } from "../../../../parts/picture/page-topic.tsx";
import { IsEnlarged } from "../../../../parts/picture/picture.tsx";
import { PageIntro } from "../../../../parts/story-cards.tsx";
import { Button, IconButton } from "../../../../parts/widgets/button.tsx";
import { EmptyState } from "../../../../parts/widgets/empty-state.tsx";
import { Icon } from "../../../../parts/widgets/icon.tsx";
import { usePush } from "../../../../parts/widgets/use-push.ts";
import { secondsText } from "../../../../parts/widgets/words.ts";
import { useRun, useUi } from "../../../../state/hooks.ts";
import { openTemplate } from "../../../../tools/opening/templates.ts";
import { FaultButtons } from "../../../shared/ui/fault-buttons.tsx";
import {
  type FieldLine,
  LOOKS_AHEAD_US,
  type OwnTeamData,
  type PictureName,
  type Statistic,
} from "../../view/own-team/assigns.ts";
import { chartTitle, FieldChart, listSimilarResults, ResultChart, repeatsResult } from "./field-chart.tsx";
import { TeamMapPicture } from "./team-map.tsx";
import { TeamMessages } from "./team-messages.tsx";
import type { TeamPictureProps } from "./team-parts.tsx";
import { CONDITIONS_TOLD_MAX, capitalize, describePoint } from "./team-point.ts";
import { TeamRows } from "./team-rows.tsx";
import { describeKinds, failureText, fieldsText, messagesText } from "./team-words.ts";
import "./team-page.css";

type Push = ReturnType<typeof usePush>;

const STATISTICS: readonly Statistic[] = ["sum", "mean", "each"];
const PICTURES: readonly (readonly [PictureName, string])[] = [
  ["rows", "Rows"],
  ["messages", "Messages"],
  ["map", "Map"],
];
const [LARGE_FROM, RECORD_INTERVAL_MS] = [50, 500];

function steppingOf(data: OwnTeamData | null | undefined): Stepping | undefined {
  const sequence = data?.sequence;
  return sequence
    ? { isAtStep: sequence.instant !== null, nextUs: sequence.nextUs, phases: sequence.phases }
    : undefined;
}

/** At the instant of a message, the sentence tells that message. */
const describeMoment = (data: OwnTeamData): string => data.sequence?.instant ?? describePoint(data);

function TeamPicture(props: TeamPictureProps): ReactNode {
  const { sequence, map } = props.data;
  if (sequence !== null) return <TeamMessages {...props} sequence={sequence} />;
  return map === null ? <TeamRows {...props} /> : <TeamMapPicture {...props} map={map} />;
}

export function topicOf({
  assigns: { data },
  run,
  act,
  params,
  setParams,
  playing,
}: TopicInput<"team">): TopicParts | null {
  if (data === null) return null;
  const failure = failureText(data.mistake, run.invariants);
  const { title, action } = data.offers.cures[0] ?? data.offers.crash;
  const losses = data.messages.lost > 0 && !data.sequence?.instant ? ` ${messagesText(data.messages)}.` : "";
  return {
    outcome: failure
      ? { tone: "bad", text: failure }
      : {
          tone: data.messages.lost > 0 ? "warning" : "neutral",
          text: describeMoment(data) + losses,
          isSteady: !playing,
        },
    action: { label: title, onPress: action === null ? undefined : () => act(action) },
    picture: <TeamPicture data={data} onSelect={(agent) => setParams({ ...params, agent })} namesField />,
    stepping: steppingOf(data),
  };
}

/** The data for the charts and Messages, which are records of the past. While a large team plays, they are drawn less often. */
function useRecord(data: OwnTeamData | null, isPlaying: boolean): OwnTeamData | null {
  const isBusy = isPlaying && data !== null && data.rows.length > LARGE_FROM;
  const { picture, field, selected } = data ?? {};
  const choices = [
    isBusy,
    picture,
    field?.name,
    field?.type === "number" && field.statistic,
    selected?.id,
  ].join();
  return useThrottled(isBusy ? data : null, RECORD_INTERVAL_MS, choices);
}

export function PageComponent(props: PageProps<"team">): ReactNode {
  const { assigns, act, select, params } = props;
  const { data } = assigns;
  const push = usePush(props);
  const invariants = useRun((run) => run.invariants);
  // The bar above a lab's run already tells the failure.
  const isLab = useRun((run) => isLabRun(run.parameters)) === true;
  const failure = failureText(data?.mistake ?? null, use(ReadOnlyRun)?.invariants ?? invariants ?? {});
  const record = useRecord(data, props.playing) ?? data;
  if (data === null || record === null) return <NoTeam />;
  const { offers, notes } = data;
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Escape" || event.defaultPrevented || data.selected === null) return;
    event.preventDefault();
    push({ agent: "" });
  };
  return (
    <Page label="Agents">
      {/* biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/noNoninteractiveElementInteractions: it only hears the keys of the controls inside it */}
      <div className="team" onKeyDown={onKeyDown}>
        <PageIntro text={describeMoment(data)}>
          <FaultButtons offers={offers} act={act} />
        </PageIntro>
        {failure !== undefined && !isLab && (
          <p className="callout callout-danger team-failure page-violation" role="alert">
            {failure}
          </p>
        )}
        {notes.length > 0 && (
          <ul className="callout callout-warning team-notes" aria-label="Notes">
            {notes.map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
        )}
        <div className="team-cards" data-picture={data.picture} data-square={isSquare(data)}>
          <PictureCard data={data.sequence === null ? data : record} push={push} />
          <div className="team-below">
            <Charts data={record} push={push} params={params} />
            <SelectedCard data={data} push={push} select={select} />
          </div>
        </div>
      </div>
    </Page>
  );
}

/** Whether the picture is a space that is about as high as wide, which leaves room for the charts beside it. */
function isSquare({ map }: OwnTeamData): boolean {
  const { x, y } = map?.space ?? {};
  return x !== undefined && y !== undefined && x[1] - x[0] <= 1.3 * (y[1] - y[0]);
}

interface CardProps {
  readonly data: OwnTeamData;
  readonly push: Push;
}

/** The results come first. The chart of a number gives way to results that need a second axis, and is left out if it would repeat one, unless the visitor has chosen it. */
function Charts({ data, push, params }: CardProps & Pick<PageProps<"team">, "params">): ReactNode {
  const first = data.results.find(({ name }) => name === params["result"]) ?? data.results[0];
  if (first === undefined) return <ChartCard data={data} push={push} />;
  const results = listSimilarResults(data.results, first);
  const rest = data.results.filter((one) => !results.includes(one));
  const isChosen = Boolean(params["field"] || params["chart"]);
  const givesWay = data.field?.type === "number" && (rest.length > 0 || repeatsResult(data.field, results));
  const hasField = data.selected === null && (isChosen || !givesWay) && data.field?.type !== "text";
  const others = data.selected === null && !hasField && rest[0] ? listSimilarResults(rest, rest[0]) : [];
  return (
    <>
      <ResultCard data={data} push={push} results={results} />
      {hasField && <ChartCard data={data} push={push} />}
      {others.length > 0 && (
        <section className="part-card team-chart" aria-label="More results">
          <header>
            <h3>{others.length > 1 ? "More results" : capitalize(others[0]?.name ?? "")}</h3>
          </header>
          <ResultChart results={others} spanS={data.resultSpanS} faults={data.faults} />
        </section>
      )}
    </>
  );
}

const PictureCard = memo(function PictureCard({ data, push }: CardProps): ReactNode {
  const { picture, fields, selected, rows, sequence, messages } = data;
  const field = data.colouring ?? data.field;
  const isPresenting = useUi(({ display }) => display.frame === "present");
  const isOwnRun = use(ReadOnlyRun) === null;
  const lanes = sequence === null ? rows.length : sequence.lanes.length + Math.sign(sequence.others);
  return (
    <div className="part-card team-agents" style={{ "--rows": lanes } as CSSProperties}>
      <header>
        <Choice
          label="Picture"
          isLabelHidden
          value={picture}
          options={PICTURES}
          onChange={(name) => push({ picture: name })}
        />
        {field !== null && (
          <Choice
            label="Field"
            isLabelHidden
            value={field.name}
            options={fields.map((name) => [name, name])}
            onChange={(name) => push({ field: name, chart: "" })}
          />
        )}
        {sequence === null && <span className="team-kinds">{describeKinds(data)}</span>}
        <span className="team-messages" data-lost={messages.lost > 0}>
          {messagesText(messages)}
        </span>
        {sequence !== null && isOwnRun && (
          <NextMessageButton
            steppingIn={({ team }) => steppingOf(team?.data)}
            looksAheadUs={LOOKS_AHEAD_US}
            firstUs={sequence.firstUs}
          />
        )}
      </header>
      <IsEnlarged value={isPresenting}>
        <TeamPicture data={data} onSelect={(id) => push({ agent: id === selected?.id ? "" : id })} />
      </IsEnlarged>
      {picture === "rows" && rows.some(({ isCopy }) => isCopy) && (
        <p className="hint team-caption">The work of an old copy will be discarded.</p>
      )}
    </div>
  );
});

/** The conditions that the page's sentence does not tell. */
function Conditions({ data: { conditions } }: Pick<CardProps, "data">): ReactNode {
  const untold = conditions.filter(({ heldAtUs }, at) => heldAtUs === null || at >= CONDITIONS_TOLD_MAX);
  if (untold.length === 0) return null;
  const texts = untold.map(
    ({ name, heldAtUs }) =>
      `${capitalize(name)}: ${heldAtUs === null ? "not yet" : formatExactSeconds(heldAtUs)}`,
  );
  return <span className="team-messages">{texts.join(" · ")}</span>;
}

function ResultCard({
  data,
  push,
  results,
}: CardProps & { readonly results: readonly FieldLine[] }): ReactNode {
  const { resultSpanS: spanS, faults } = data;
  const [first] = results;
  if (first === undefined) return null;
  return (
    <section className="part-card team-chart" aria-label="Results">
      <header>
        {results.length < data.results.length ? (
          <Choice
            label="Result"
            isLabelHidden
            value={first.name}
            options={data.results.map(({ name }) => [name, capitalize(name)])}
            onChange={(result) => push({ result })}
          />
        ) : (
          <h3>{results.length > 1 ? "Results" : capitalize(first.name)}</h3>
        )}
        <Conditions data={data} />
      </header>
      <ResultChart results={results} spanS={spanS} faults={faults} />
    </section>
  );
}

const ChartCard = memo(function ChartCard({ data, push }: CardProps): ReactNode {
  const { field, spanS, faults, rows, selected, results } = data;
  const agent = rows.find(({ id }) => id === selected?.id)?.agent;
  return (
    <section className="part-card team-chart" aria-label="Over time">
      <header>
        {field?.type === "number" ? (
          <Choice
            label="Chart"
            isLabelHidden
            value={field.statistic}
            options={STATISTICS.map((statistic) => [statistic, chartTitle({ ...field, statistic })])}
            onChange={(chart) => push({ chart })}
          />
        ) : (
          <h3>{field?.type === "category" ? chartTitle(field) : "Over time"}</h3>
        )}
        {results.length === 0 && <Conditions data={data} />}
      </header>
      {field === null || field.type === "text" ? (
        <p className="team-hint">
          {field === null
            ? "The fields of the agents' state are charted here."
            : `${field.name} is neither a number nor one of a few short values, so it has no chart.`}
        </p>
      ) : (
        <FieldChart field={field} spanS={spanS} faults={faults} agent={agent} />
      )}
    </section>
  );
});

function SelectedCard({
  data: { rows, selected },
  push,
  select,
}: Pick<PageProps<"team">, "select"> & CardProps): ReactNode {
  const row = rows.find(({ id }) => id === selected?.id);
  if (row === undefined || selected === null) return null;
  const { agent, node, fields, isCopy } = row;
  const buttons = (
    <>
      <Button onPress={() => select(isCopy ? `${node}:${agent}` : agent)}>Inspect</Button>
      <IconButton
        label={`Deselect ${selected.name}`}
        icon={<Icon name="close" />}
        onPress={() => push({ agent: "" })}
      />
    </>
  );
  return (
    <Card title={selected.name} hint={`on ${node}`} action={buttons}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it */}
      <section className="team-selected" aria-label="State and last messages" tabIndex={0}>
        {fields !== null && <p>{fieldsText(fields)}</p>}
        <ul aria-label="Last messages">
          {selected.messages.length === 0 && <li>It has not sent or received a message.</li>}
          {[...selected.messages.entries()].map(([at, { atUs, isSent, peer, text }]) => (
            <li key={at}>
              <small>{secondsText(atUs)}</small> {isSent ? "to" : "from"} {peer} <code>{text}</code>
            </li>
          ))}
        </ul>
      </section>
    </Card>
  );
}

function NoTeam(): ReactNode {
  const action = { label: "Open the traders", onPress: () => void openTemplate("traders.ex") };
  return (
    <EmptyState
      title="This run has no agents of your own"
      reason="Open an example, and change its code."
      {...(canRunCode() && { action })}
    />
  );
}
