/** Signed and forged ballots at the guard, and what was counted. It shows the latest attack on the guard as it is now. */

import type { ReactNode } from "react";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Flow, Link } from "#dashboard/parts/picture/links.tsx";
import { AgentShape, Badge, Box, Label, NodeShape } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import type { Action } from "#worker/protocol.ts";
import { FORGER } from "../model/names.ts";
import type { ForgeryReading } from "../readings.ts";
import type { SecurityData } from "../view/security-view.ts";
import { attackOf, lastAttack, switchSignatures } from "./attack.ts";

const [REAL_Y, FORGED_Y] = [66, 132];
const ORIGIN = { x: 0, y: 0 };

interface Columns {
  readonly sourceX: number;
  readonly guardX: number;
  readonly tallyX: number;
  readonly tallyWidth: number;
  readonly size: number;
}

const WIDE: Columns = { sourceX: 36, guardX: 370, tallyX: 510, tallyWidth: 208, size: 13 };
const NARROW: Columns = { sourceX: 28, guardX: 184, tallyX: 228, tallyWidth: 130, size: 11 };

function Ballot({ at, tone }: { readonly at: Point; readonly tone: Tone }): ReactNode {
  return (
    <Box at={{ x: at.x - 9, y: at.y - 6 }} width={18} height={13} radius={2} tone={tone} fill="tint">
      <path className="picture-body" d="M1 1l8 6 8-6" />
    </Box>
  );
}

/** As many of `count` as fit, side by side from `at`. */
function Ballots(props: {
  readonly at: Point;
  readonly count: number;
  readonly width: number;
  readonly tone: Tone;
}): ReactNode {
  const { at, count, width, tone } = props;
  const places = Array.from({ length: Math.min(count, Math.floor(width / 19)) }, (_, index) => index);
  const step = Math.min(22, width / places.length);
  return places.map((index) => (
    <Ballot key={index} at={{ x: at.x + 9 + index * step, y: at.y }} tone={tone} />
  ));
}

function Tally({
  attack,
  columns,
  data: { agents, harmful },
}: {
  readonly data: SecurityData;
  readonly attack: ForgeryReading | undefined;
  readonly columns: Columns;
}): ReactNode {
  const voters = agents.length;
  const { tallyX, tallyWidth: width, size } = columns;
  const { realFor = 0, realAgainst = 0, forgedCounted = 0, outcome } = attack ?? {};
  const tone = forgedCounted > 0 ? "bad" : outcome === "rejected" ? "good" : "neutral";
  const real =
    realFor + realAgainst === 0
      ? "0 real"
      : realFor === 0
        ? `${realAgainst} real: against`
        : `${realFor} for, ${realAgainst} against`;
  const isEarly =
    forgedCounted === 0 &&
    realFor + realAgainst < voters &&
    (outcome === "rejected" || outcome === "accepted");
  const notes = isEarly ? ["decided by the first", `${realFor + realAgainst} of ${voters} ballots`] : [];
  return (
    <Box at={{ x: tallyX, y: 22 }} width={width} height={164} tone={tone}>
      <Label at={{ x: width / 2, y: 15 }} isBold>
        Votes counted
      </Label>
      <Label at={{ x: 8, y: REAL_Y - 22 }} anchor="start" size={size}>
        {real}
      </Label>
      <Ballots at={{ x: 8, y: REAL_Y - 2 }} count={realFor + realAgainst} width={width - 16} tone="accent" />
      <Label
        at={{ x: 8, y: FORGED_Y - 42 }}
        anchor="start"
        size={size}
        {...(forgedCounted > 0 && { tone: "bad", isBold: true })}
      >
        {forgedCounted > 0 ? `${forgedCounted} forged: for` : "0 forged"}
      </Label>
      <Ballots at={{ x: 8, y: FORGED_Y - 22 }} count={forgedCounted} width={width - 16} tone="bad" />
      {notes.map((note, line) => (
        <Label key={note} at={{ x: width / 2, y: 108 + 13 * line }} size={11} tone="neutral">
          {note}
        </Label>
      ))}
      {outcome === undefined ? null : (
        <Box at={{ x: 5, y: 131 }} width={width - 10} height={28} radius={5} tone={tone} fill="solid">
          <Label at={{ x: width / 2 - 5, y: 14 }} size={size} isBold>
            {size > 11 && attack && harmful.includes(attack.proposal)
              ? "Did harm: rolled back"
              : `${size > 11 ? "Proposal " : ""}${outcome.replace("_", " ")}`}
          </Label>
        </Box>
      )}
    </Box>
  );
}

function Lanes({
  attack,
  columns,
}: {
  readonly attack: ForgeryReading | undefined;
  readonly columns: Columns;
}): ReactNode {
  const { sourceX, guardX, tallyX, size } = columns;
  const { forgedCounted = 0, forgedDenied = 0, outcome } = attack ?? {};
  const [startX, middleX] = [sourceX + 24, (sourceX + guardX) / 2 + 8];
  const real = { from: { x: startX, y: REAL_Y }, to: { x: tallyX, y: REAL_Y } };
  const isThrough = forgedCounted > 0;
  const forged = {
    from: { x: startX, y: FORGED_Y },
    to: { x: isThrough ? tallyX : guardX - 18, y: FORGED_Y },
  };
  const isLate = isThrough && attack?.realFor === 0 && attack.realAgainst === 0;
  const pileWidth = guardX - startX - 16;
  return (
    <>
      <Link {...real} tone={isLate ? "quiet" : "accent"} isDashed={isLate} width={2} hasArrow />
      <Label at={{ x: middleX, y: REAL_Y - 16 }} size={size} tone={isLate ? "neutral" : "accent"}>
        {isLate ? (size > 11 ? "real ballots came too late" : "real: too late") : "signed ballots"}
      </Label>
      <Flow {...real} count={outcome === "open" ? 2 : 0}>
        <Ballot at={ORIGIN} tone="accent" />
      </Flow>
      <Link
        {...forged}
        tone={attack ? "bad" : "quiet"}
        isDashed={!attack}
        width={attack ? 2.5 : 1.5}
        hasArrow
      />
      <Label at={{ x: middleX, y: FORGED_Y - 18 }} size={size} tone={attack ? "bad" : "neutral"}>
        {attack ? (size > 11 ? "forged in the agents' names" : "forged ballots") : "no forgery yet"}
      </Label>
      {attack ? <Ballot at={{ x: middleX, y: FORGED_Y }} tone="bad" /> : null}
      {forgedDenied === 0 ? null : (
        <>
          <Link
            from={{ x: guardX - 14, y: FORGED_Y + 8 }}
            to={{ x: guardX - 40, y: 160 }}
            bend={5}
            tone="bad"
            isDashed
            hasArrow
          />
          <g transform={`${translate({ x: guardX - 16, y: 170 })} scale(-1 1)`}>
            <Ballots at={ORIGIN} count={forgedDenied} width={pileWidth} tone="bad" />
          </g>
          <Label at={{ x: guardX - 16, y: 188 }} anchor="end" size={size} tone="bad" isBold>
            {`${forgedDenied} denied: wrong signature`}
          </Label>
        </>
      )}
    </>
  );
}

function Guard({
  isOn,
  x,
  hasDenied,
}: {
  readonly isOn: boolean;
  readonly x: number;
  readonly hasDenied: boolean;
}): ReactNode {
  const look = isOn
    ? ({ tone: "neutral", fill: "solid" } as const)
    : ({ tone: "bad", fill: "dashed" } as const);
  return (
    <>
      <rect x={x - 16} y={20} width={32} height={168} fill="transparent" />
      <Label at={{ x, y: 8 }} isBold tone={isOn ? undefined : "bad"}>
        {isOn ? "Guard checks signatures" : "Guard: signatures off"}
      </Label>
      <Box at={{ x: x - 7, y: 22 }} width={14} height={30} radius={4} {...look} />
      <Box at={{ x: x - 7, y: 80 }} width={14} height={isOn ? 106 : 36} radius={4} {...look} />
      {isOn ? null : <Box at={{ x: x - 7, y: 148 }} width={14} height={38} radius={4} {...look} />}
      {hasDenied ? <Badge at={{ x: x - 7, y: FORGED_Y }} sign="cross" radius={11} /> : null}
    </>
  );
}

interface Props {
  readonly data: SecurityData;
  readonly isNarrow: boolean;
  readonly act: (action: Action) => void;
}

export function GuardScene({ data, isNarrow, act }: Props): ReactNode {
  const columns = isNarrow ? NARROW : WIDE;
  const { sourceX, guardX, size } = columns;
  const isOn = data.signatures === "on";
  const [attack, other] = [lastAttack(data, data.signatures), lastAttack(data, isOn ? "off" : "on")];
  const wanted = attack?.change.replaceAll("_", " ");
  return (
    <>
      <Lanes {...{ attack, columns }} />
      <AgentShape at={{ x: sourceX, y: REAL_Y }} text={`${data.agents.length}`} />
      <Label at={{ x: sourceX, y: REAL_Y - 31 }} size={12} isBold>
        agents
      </Label>
      <Control label={`Have ${FORGER} forge votes`} onPress={() => act(attackOf(data, "forge_votes"))}>
        <NodeShape at={{ x: sourceX, y: FORGED_Y }} radius={19} tone={attack ? "bad" : "neutral"} fill="tint">
          <path className="picture-dot" d="M-10 11a10 10 0 0 1 20 0zM0-12a5.5 5.5 0 1 0 .01 0z" />
          <Label at={{ x: 0, y: 29 }} size={12} isBold>
            {FORGER}
          </Label>
        </NodeShape>
      </Control>
      <Control label={`Switch signatures ${isOn ? "off" : "on"}`} onPress={() => act(switchSignatures(data))}>
        <Guard isOn={isOn} x={guardX} hasDenied={(attack?.forgedDenied ?? 0) > 0} />
      </Control>
      <Tally {...{ attack, columns, data }} />
      {wanted === undefined ? null : (
        <Label at={{ x: 2, y: isNarrow ? 206 : 216 }} anchor="start" size={size}>
          {`${isNarrow ? "She wants" : `${FORGER}, an insider, proposed`} ${wanted}`}
        </Label>
      )}
      {other === undefined ? null : (
        <Label at={{ x: 2, y: isNarrow ? 222 : 238 }} anchor="start" size={size} tone={isOn ? "bad" : "good"}>
          {`Earlier, signatures ${isOn ? `off: ${other.forgedCounted} forged counted` : `on: ${other.forgedDenied} forged denied`}, proposal ${other.outcome.replace("_", " ")}`}
        </Label>
      )}
    </>
  );
}
