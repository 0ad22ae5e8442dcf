/** The conflict between the agents' interests: the trade-off beside the vote. Its limits and agents are controls. */

import { type ReactNode, use } from "react";
import { figureText } from "#analysis/trials/wording.ts";
import { pluralize } from "#beam/base/index.ts";
import type { TopicInput } from "../../../../../parts/picture/contract.ts";
import {
  type LegendEntry,
  OnMissingHeight,
  Picture,
  PictureWidth,
} from "../../../../../parts/picture/picture.tsx";
import { placeText } from "../../../../../parts/picture/search/scales.ts";
import { AgentShape } from "../../../../../parts/picture/shapes.tsx";
import type {
  Conflict,
  ConflictInterest,
  CoordinationData,
  ShownProposal,
} from "../../../view/proposals/assigns.ts";
import { isLiar } from "../tally.ts";
import { conflictSize, layoutConflict } from "./layout.ts";
import { positionText, Sides } from "./sides.tsx";
import { TradeOffPlot } from "./trade-off-plot.tsx";

interface ConflictProps
  extends Pick<TopicInput<"coordination">, "playing" | "drawTimeUs" | "act" | "params" | "setParams"> {
  readonly data: CoordinationData;
  readonly conflict: Conflict;
}

/** The interests on the axes: those that the user has chosen, or else the first and its strongest opponent in the vote. */
function pairOf({ conflict: { interests }, params }: ConflictProps, vote: ShownProposal | null) {
  const y = interests.find(({ id }) => id === params["y"]) ?? (interests[0] as ConflictInterest);
  const ballotFor = (id: string) =>
    vote?.byInterest?.sides.find(({ ballot }) => ballot.interest === id)?.ballot;
  const rankOf = ({ id }: ConflictInterest): number => {
    const { isVeto = false, decision = "abstain" } = ballotFor(id) ?? {};
    return [
      id === params["x"],
      isVeto,
      decision !== "abstain" && decision !== ballotFor(y.id)?.decision,
      true,
    ].indexOf(true);
  };
  const [x = y] = interests.filter((one) => one !== y).sort((a, b) => rankOf(a) - rankOf(b));
  return { x, y };
}

function describe({ interests, points }: Conflict, vote: ShownProposal | null): string {
  const sides = interests.map(
    (one) => `${one.title}, ${pluralize(one.agents.length, "agent")}: ${positionText(one, vote)}`,
  );
  const tried = points.map(({ place, levels, isInForce }) => {
    const figures = interests.flatMap(({ id, quantity: { name, unit } }) =>
      levels[id] === undefined ? [] : `${name} ${figureText(levels[id], unit)}`,
    );
    return `${placeText(place)}${isInForce ? ", in force," : ""} gives ${figures.join(", ")}.`;
  });
  return [...sides, ...tried].join(" ");
}

function legendOf(
  { isPastTeam }: Conflict,
  vote: ShownProposal | null,
  plotted: readonly ConflictInterest[],
): readonly LegendEntry[] {
  const liar = {
    text: "lying; its ballot is drawn as it was counted",
    mark: <AgentShape at={{ x: 0, y: 0 }} radius={9} tone="bad" />,
  };
  const allowed = {
    text: "within the limits",
    mark: <rect className="decisions-allowed" x={-9} y={-9} width={18} height={18} />,
  };
  return [
    ...(plotted.some(({ limit }) => limit !== null) ? [allowed] : []),
    ...(vote?.voters.some(isLiar) ? [liar] : []),
    {
      mark: null,
      isHint: !isPastTeam,
      text: isPastTeam
        ? "The agents or limits have changed since."
        : "Click an agent to move it, or drag a limit.",
    },
  ];
}

/** With `picture = vote`, a figure leaves out the plot, and then fits a phone's screen. */
export function ConflictPicture(props: ConflictProps): ReactNode {
  const isFigure = use(PictureWidth) !== null || use(OnMissingHeight) !== null;
  return isFigure && props.params["picture"] === "vote" ? (
    <Vote {...props} />
  ) : (
    <PlotAndVote {...props} isFigure={isFigure} />
  );
}

function Vote({ data, conflict, playing, drawTimeUs }: ConflictProps): ReactNode {
  const vote = conflict.hasVote ? data.shown : null;
  const wide = conflictSize(conflict.interests.length, "compact");
  const narrow = { ...conflictSize(conflict.interests.length, "narrow"), height: wide.height };
  return (
    <Picture
      label="The vote"
      description={describe(conflict, vote)}
      {...{ wide, narrow, playing, drawTimeUs }}
    >
      {({ width, height }) => (
        <Sides
          {...{ data, conflict, vote }}
          area={{ x: 1, y: 0, width: width - 2, height }}
          onMove={undefined}
        />
      )}
    </Picture>
  );
}

function PlotAndVote({ isFigure, ...props }: ConflictProps & { readonly isFigure: boolean }): ReactNode {
  const { data, conflict, playing, drawTimeUs, act, params, setParams } = props;
  const { interests, isPastTeam } = conflict;
  const vote = conflict.hasVote ? data.shown : null;
  const pair = pairOf(props, vote);
  const axes = { x: pair.x.id, y: pair.y.id };
  const actAndFollow: typeof act = (action) => {
    setParams(interests.length > 2 ? axes : {});
    act(action);
  };
  const onLimit = ({ id, quantity }: ConflictInterest, limit: number): void =>
    actAndFollow({
      kind: "set_limit",
      target: "network",
      interest: id,
      limit: Number((limit / quantity.scale).toPrecision(6)),
    });
  const onMove = (target: string, { id }: ConflictInterest): void =>
    actAndFollow({ kind: "move_to_interest", target, interest: id });
  const onNextInterest = (along: "x" | "y"): void => {
    const next = [...interests.slice(interests.indexOf(pair[along])), ...interests].find(
      (one) => one !== pair.x && one !== pair.y,
    );
    if (next !== undefined) setParams({ ...params, ...axes, [along]: next.id });
  };
  return (
    <Picture
      label="The trade-off and the vote"
      description={describe(conflict, vote)}
      legend={legendOf(conflict, vote, [pair.y, pair.x])}
      wide={conflictSize(interests.length, "compact")}
      isFluid={!isFigure}
      narrow={conflictSize(interests.length, "narrow", isFigure)}
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => {
        const layout = layoutConflict(canvas, isFigure);
        return (
          <>
            <TradeOffPlot
              {...{ data, conflict, pair, isFigure, onNextInterest }}
              area={layout.plot}
              onLimit={isPastTeam ? undefined : onLimit}
            />
            <Sides
              {...{ data, conflict, vote }}
              area={layout.vote}
              onMove={isPastTeam ? undefined : onMove}
            />
          </>
        );
      }}
    </Picture>
  );
}
