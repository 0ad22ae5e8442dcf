/** The picture of the proposal in view, by protocol. */

import type { ReactNode } from "react";
import { verdictLabel } from "#analysis/trials/wording.ts";
import { listed, nodeName } from "#beam/base/index.ts";
import type { PageProps } from "../../../../../page.ts";
import { Link } from "../../../../../parts/picture/links.tsx";
import { type Canvas, type LegendEntry, Picture } from "../../../../../parts/picture/picture.tsx";
import { AgentShape, Badge, Box, Label } from "../../../../../parts/picture/shapes.tsx";
import type { Activity, CoordinationData, ShownProposal, Voter } from "../../../view/proposals/assigns.ts";
import { valuesText } from "../activity-text.ts";
import { type Experiment, experimentOn, experimentOnCoordinator } from "../experiments.ts";
import { outcomeOf } from "../outcome.ts";
import { PROTOCOL_TEXT, proposerText } from "../protocol-text.ts";
import { isRecounted, weightsOf } from "../tally.ts";
import { fitted, Heading, MARGIN, type SceneProps, toneOf } from "./parts.tsx";
import { COORDINATOR_CONTROL } from "./safeguards.tsx";
import { TallyScene } from "./tally-scene.tsx";
import { TreeScene } from "./tree-scene.tsx";
import { WeightsScene } from "./weights-scene.tsx";

const WIDE = { width: 960, height: 345 };
const NARROW = { width: 360, height: 370 };
const ORIGIN = { x: 0, y: 0 };

function swatch(
  text: string,
  tone: "vote" | "neutral" | "bad" | "warning",
  fill: "solid" | "tint" = "solid",
): LegendEntry {
  return { text, mark: <Box at={{ x: -7, y: -7 }} width={14} height={14} radius={3} {...{ tone, fill }} /> };
}

const SIDES = [
  ["for", "vote"],
  ["against", "neutral"],
  ["lying", "bad"],
] as const;
const TREE_LEGEND: readonly LegendEntry[] = [
  {
    text: "representative",
    mark: (
      <AgentShape at={ORIGIN} radius={10} fill="plain">
        <AgentShape at={ORIGIN} radius={6} />
      </AgentShape>
    ),
  },
  { text: "stopped", mark: <AgentShape at={ORIGIN} radius={9} tone="bad" fill="down" /> },
  { text: "for", mark: <Badge at={ORIGIN} sign="tick" /> },
  { text: "against", mark: <Badge at={ORIGIN} sign="cross" tone="neutral" /> },
  swatch("cluster with a fault", "warning", "tint"),
];

/** Only the colours that the picture uses. */
function legendOf(
  { shown, protocol }: CoordinationData,
  voters: readonly Voter[],
  isTree: boolean,
): readonly LegendEntry[] {
  const note = (text: string): LegendEntry => ({ mark: null, text });
  if (isTree)
    return [...TREE_LEGEND, note("A cluster's majority casts all its votes. Click an agent to stop it.")];
  const sides = SIDES.flatMap(([text, tone]) =>
    voters.some((voter) => toneOf(voter) === tone) ? swatch(text, tone) : [],
  );
  if (shown !== null && weightsOf(shown) !== undefined)
    return [...sides, note("Width is voting weight. Click an agent to make it overstate its expertise.")];
  const late = voters.find(({ stage }) => stage === "late");
  const lateTone = late?.decision === "accept" ? "vote" : "neutral";
  // Elsewhere the picture has room to say so.
  const isUnexplained = shown !== null && shown.source !== "live" && protocol === "pbft";
  const measure =
    isUnexplained && voters.some(({ measured }) => measured !== null)
      ? `Below an agent: its measured change in ${shown.metricName}. `
      : "";
  const hasDoubter =
    shown?.byInterest === undefined &&
    voters.some(
      ({ decision, fault, measured }) => decision === "reject" && fault === null && (measured ?? 0) < 0,
    );
  return [
    ...sides,
    ...(late ? [swatch("late: cast after the decision", lateTone, "tint")] : []),
    ...(hasDoubter ? [note("A gain too small to tell from noise is a vote against.")] : []),
    note(`${measure}Click ${protocol === "pbft" ? "the coordinator or " : ""}an agent to make it lie.`),
  ];
}

function describe(data: CoordinationData): string {
  const words = { accept: "voted for", reject: "voted against", abstain: "abstained" };
  const votes = data.shown?.voters.map(({ agent, decision, fault }) => {
    return `${agent}${fault === null ? "" : ` (${fault})`} ${decision === null ? "has no vote" : words[decision]}.`;
  });
  return [outcomeOf(data).text, ...(votes ?? [])].join(" ");
}

interface VotePictureProps extends Pick<PageProps<"coordination">, "playing" | "drawTimeUs"> {
  readonly data: CoordinationData;
  readonly onExperiment: (experiment: Experiment) => void;
}

export function VotePicture({ data, playing, drawTimeUs, onExperiment }: VotePictureProps): ReactNode {
  const { shown, agents, protocol } = data;
  const voters =
    shown?.voters ??
    agents.map(({ agent, behaviour }): Voter => {
      return {
        agent,
        stage: "evaluating",
        decision: null,
        measured: null,
        fault: behaviour === "correct" ? null : behaviour,
      };
    });
  const clusters = shown !== null && isRecounted(shown) ? [] : (shown ?? data).clusters;
  const weights = shown === null ? undefined : weightsOf(shown);
  const controlOf = (agent: string) => {
    const experiment =
      agent === COORDINATOR_CONTROL ? experimentOnCoordinator(data) : experimentOn(data, agent);
    return { label: experiment.label, onPress: () => onExperiment(experiment) };
  };
  const trials = data.activity?.trials ?? [];
  const legend = trials.length > 0 ? [] : legendOf(data, voters, clusters.length > 0);
  return (
    <Picture
      label={`${PROTOCOL_TEXT[protocol].name} vote`}
      description={trials.length > 0 ? outcomeOf(data).text : describe(data)}
      {...{ playing, drawTimeUs, legend: voters.length === 0 ? [] : legend }}
      wide={WIDE}
      narrow={NARROW}
    >
      {(canvas) => {
        const scene = { canvas, data, voters, controlOf };
        if (trials.length > 0) return <TrialScene {...scene} trials={trials} />;
        if (shown !== null && voters.length === 0) return <DirectWrite {...{ canvas, shown }} />;
        if (clusters.length > 0) return <TreeScene {...scene} clusters={clusters} />;
        return shown && weights ? (
          <WeightsScene {...scene} {...{ shown, weights }} />
        ) : (
          <TallyScene {...scene} />
        );
      }}
    </Picture>
  );
}

/** A change that needs no vote goes straight into the Raft log. */
function DirectWrite({
  canvas,
  shown,
}: {
  readonly canvas: Canvas;
  readonly shown: ShownProposal;
}): ReactNode {
  const [width, y] = [canvas.isNarrow ? 130 : 220, 130];
  const [left, right] = [canvas.width / 2 - width - 42, canvas.width / 2 + 42];
  const ends = [
    { x: left, title: fitted(proposerText(shown.by), width, 16), text: "writes" },
    { x: right, title: "Raft log", text: fitted(`new value: ${shown.changes[0]?.value}`, width, 13) },
  ];
  return (
    <>
      <Heading {...{ canvas, shown }} />
      {ends.map(({ x, title, text }) => (
        <Box key={x} at={{ x, y }} width={width} height={80} tone="accent" fill="tint">
          <Label at={{ x: width / 2, y: 29 }} size={16} isBold>
            {title}
          </Label>
          <Label at={{ x: width / 2, y: 52 }}>{text}</Label>
        </Box>
      ))}
      <Link
        from={{ x: left + width + 4, y: y + 40 }}
        to={{ x: right - 4, y: y + 40 }}
        tone="accent"
        width={2.5}
        hasArrow
      />
      <Label at={{ x: canvas.width / 2, y: y + 22 }} isBold>
        no vote
      </Label>
    </>
  );
}

/** The live trial that comes before a vote: which nodes run which values. */
function TrialScene({ canvas, data, trials }: SceneProps & Pick<Activity, "trials">): ReactNode {
  const { verdict = null, changes = [] } = trials[0] ?? {};
  const rows = [
    ...trials.map((one) => [
      `Candidate, on ${listed(one.leased.map(nodeName))}`,
      valuesText(data, one.changes),
    ]),
    ["Compared with", valuesText(data, changes, "baseValue")],
  ];
  const [x, width] = [canvas.width / 2, Math.min(560, canvas.width - 2 * MARGIN)];
  const pitch = Math.min(100, (canvas.height - 70) / rows.length);
  return (
    <>
      <Label at={{ x, y: 14 }} size={canvas.isNarrow ? 15 : 19} isBold>
        {verdict === null
          ? "A trial is running"
          : `Last trial: ${verdictLabel(verdict, "search").toLowerCase()}`}
      </Label>
      <Label at={{ x, y: 38 }} tone="neutral">
        The agents vote once a candidate does better
      </Label>
      {rows.map(([where, values = ""], at) => (
        <Box
          key={where}
          at={{ x: x - width / 2, y: 66 + at * pitch }}
          width={width}
          height={pitch - 8}
          tone={at < trials.length ? "accent" : "neutral"}
          fill="pale"
        >
          <Label at={{ x: width / 2, y: pitch / 2 - 15 }}>{where}</Label>
          <Label at={{ x: width / 2, y: pitch / 2 + 6 }} size={15} isBold>
            {fitted(values, width, 15)}
          </Label>
        </Box>
      ))}
    </>
  );
}
