/**
 * The incident exercise, shown in place of the page: waiting for the alert, limited inspections, the answer and the score.
 *
 * Invariants: only the inspections that the player made are requested from the worker; time advances only when the player
 * lets it, and never goes back.
 */

import { type ReactNode, useEffect, useMemo, useRef, useState } from "react";
import { SECOND_US } from "#beam/base/index.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { formatTime } from "#dashboard/parts/widgets/format.ts";
import { IncidentLink } from "#dashboard/parts/widgets/incident-link.tsx";
import { runStore, uiStore, useRun } from "#dashboard/state/hooks.ts";
import { type IncidentPlace, keepIncident } from "#dashboard/state/incident-place.ts";
import { exactNowUs } from "#dashboard/state/scrubbing.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { select } from "#dashboard/state/ui-store.ts";
import type { IncidentAssigns } from "../../view/incident-assigns.ts";
import { AnswerForm, GIVEN_UP, suspectText } from "./answer-form.tsx";
import { goOnIn, IncidentContext, leaveIncident, useIncident } from "./incident-context.ts";
import { foundText, LookCards, type Side } from "./look-cards.tsx";
import { filled, WORDS } from "./messages.ts";
import { copyText, linkTo } from "./share.ts";
import "./incident.css";

const WAIT_US = 10_000_000;

export interface IncidentBoardProps {
  readonly place: IncidentPlace;
  readonly incident: IncidentAssigns | null;
  readonly setParams: (params: Readonly<Record<string, unknown>>) => void;
}

export function IncidentBoard({ place, incident, setParams }: IncidentBoardProps) {
  const context = useMemo(() => ({ place }), [place]);
  useEffect(() => {
    const { looks, answer, lostS } = place;
    setParams({ looks: looks.join(), answer: answer ?? "", lostS });
  }, [place, setParams]);
  useEffect(() => () => setParams({}), [setParams]);
  // Keeps the last incident with an alert: rewinding to the alert passes times before it, and after the answer any time is allowed.
  const [called, setCalled] = useState(incident);
  const isOver = place.answer !== null && called?.verdict != null;
  if (incident?.call && incident !== called && !isOver) setCalled(incident);
  const { call = null, verdict = null } = called ?? {};
  return (
    <IncidentContext value={context}>
      <section className="reading-frame incident" aria-label={`${WORDS.incident} ${place.seed}`}>
        <header className="control-row incident-header">
          <h3>{`${WORDS.incident} ${place.seed}`}</h3>
          <Button onPress={() => void copyText(linkTo(place.seed))}>{WORDS.copyLink}</Button>
        </header>
        {called === null || call === null ? <Quiet /> : null}
        {called !== null && call !== null && verdict === null ? (
          <OpenIncident incident={called} call={call} />
        ) : null}
        {call !== null && verdict !== null ? <VerdictPanel verdict={verdict} call={call} /> : null}
      </section>
    </IncidentContext>
  );
}

function Quiet() {
  const session = useSession();
  const isResting = useRun((run) => !run.playing && run.seekPercent === null) ?? false;
  const nowUs = useRun((run) => run.nowUs);
  return (
    <>
      <p role="status">{WORDS.quiet}</p>
      <p>{WORDS.soon}</p>
      <p>{WORDS.rules}</p>
      <p className="incident-clock data">{formatTime(nowUs)}</p>
      <div className="control-row">
        {isResting ? (
          <Button variant="primary" onPress={() => void session.transport({ kind: "play" })}>
            {WORDS.play}
          </Button>
        ) : null}
        <Button onPress={leaveIncident}>{WORDS.leave}</Button>
      </div>
    </>
  );
}

type Call = NonNullable<IncidentAssigns["call"]>;

function OpenIncident({ incident, call }: { readonly incident: IncidentAssigns; readonly call: Call }) {
  const { place } = useIncident();
  const [restUs, letPass] = useRest(call.atUs);
  const heading = useRef<HTMLParagraphElement>(null);
  const isThere = restUs !== null;
  useEffect(() => {
    if (isThere) heading.current?.focus();
  }, [isThere]);
  if (restUs === null) return null;
  const lostS = Math.round((restUs - call.atUs) / SECOND_US);
  const left = incident.looksMax - place.looks.length;
  return (
    <>
      <p className="callout callout-danger incident-call" role="alert" ref={heading} tabIndex={-1}>
        <strong>{WORDS.called}</strong> {filled(WORDS.measured, { ...call })}
      </p>
      <p>{filled(WORDS.still, { time: formatTime(restUs) })}</p>
      <div className="control-row incident-budget" role="status">
        <p>
          {WORDS.left}: <strong>{left}</strong>
          <span aria-hidden="true" className="incident-dots">
            {"●".repeat(left)}
            {"○".repeat(place.looks.length)}
          </span>
        </p>
        <p>
          {WORDS.lost}: <strong>{lostS} s</strong>
        </p>
        <Button onPress={letPass} hint={WORDS.waitHint}>
          {WORDS.wait}
          <span className="hint">−10</span>
        </Button>
      </div>
      <LookCards incident={incident} left={left} />
      <AnswerForm servers={incident.servers} give={(answer) => goOnIn(place, { answer, lostS })} />
      <p className="incident-hint">{WORDS.rules}</p>
    </>
  );
}

/**
 * Keeps the run paused at the alert, or at the later time to which the player has advanced. Returns that time (null until the
 * run first gets there) and a function that advances it.
 */
function useRest(calledUs: number): readonly [restUs: number | null, letPass: () => void] {
  const session = useSession();
  const [restUs, setRestUs] = useState<number | null>(null);
  const isPlaying = useRun((run) => run.playing) ?? false;
  const isGoing = useRun((run) => run.seekPercent !== null) ?? true;
  useEffect(() => {
    if (isGoing) return;
    // A player who returns to an incident resumes at the time at which they left it.
    const nowUs = exactNowUs(runStore.getState()) ?? 0;
    if (restUs === null) setRestUs(isPlaying ? calledUs : Math.max(calledUs, nowUs));
    else if (isPlaying) void session.goOn(restUs, true);
  }, [isPlaying, isGoing, restUs, calledUs, session]);
  const letPass = (): void => {
    const laterUs = (restUs ?? calledUs) + WAIT_US;
    setRestUs(laterUs);
    void session.goOn(laterUs, true);
  };
  return [restUs, letPass];
}

// Shown after the answer: the cause, how it led to the alert, the inspections that would have revealed it, and the score.

type IncidentVerdict = NonNullable<IncidentAssigns["verdict"]>;
type IncidentFinding = IncidentAssigns["findings"][number];

interface VerdictPanelProps {
  readonly verdict: IncidentVerdict;
  readonly call: NonNullable<IncidentAssigns["call"]>;
}

function VerdictPanel({ verdict, call }: VerdictPanelProps) {
  const { place } = useIncident();
  const { truth, isRight, others, enough, struckUs, firstLostUs } = verdict;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus();
    keepIncident(place.seed);
  }, [place.seed]);
  return (
    <div className="incident-verdict">
      <h4 ref={heading} tabIndex={-1} data-right={isRight}>
        {isRight ? WORDS.right : WORDS.wrong}: {suspectText(truth)}
      </h4>
      <Score verdict={verdict} />
      {verdict.fits || place.answer === GIVEN_UP ? null : <p>{WORDS.against}</p>}
      {others.length === 0 ? <p>{WORDS.proven}</p> : <Others suspects={others} />}
      <h4>{WORDS.chain}</h4>
      <ol className="incident-chain">
        <Step atUs={struckUs} text={truth === "nothing" ? WORDS.stall : suspectText(truth)} />
        {firstLostUs === null ? null : <Step atUs={firstLostUs} text={WORDS.firstLost} />}
        <Step atUs={call.atUs} text={WORDS.raised}>
          <Button onPress={() => select(uiStore, call.event)}>{WORDS.why}</Button>
        </Step>
      </ol>
      <h4>{WORDS.enough}</h4>
      <ol className="incident-chain">
        {enough.map((finding) => (
          <li key={finding.look}>{lookText(finding)}</li>
        ))}
      </ol>
      <Onwards verdict={verdict} />
    </div>
  );
}

function Others({ suspects }: { readonly suspects: readonly string[] }) {
  return (
    <details>
      <summary>{filled(WORDS.others, { count: suspects.length })}</summary>
      <ul>
        {suspects.map((suspect) => (
          <li key={suspect}>{suspectText(suspect)}</li>
        ))}
      </ul>
    </details>
  );
}

interface StepProps {
  readonly atUs: number;
  readonly text: string;
  readonly children?: ReactNode;
}

function Step({ atUs, text, children }: StepProps) {
  return (
    <li>
      <span className="data">{formatTime(atUs)}</span> {text} {children}
    </li>
  );
}

function Score({ verdict: { isRight, looks, lostS, points } }: { readonly verdict: IncidentVerdict }) {
  return (
    <p className="incident-score">
      <strong>
        {points} {WORDS.points}
      </strong>
      {isRight
        ? ` = 100 ${WORDS.forAnswer} − ${10 * looks} ${WORDS.forLooks} − ${lostS} ${WORDS.forTime}`
        : null}
    </p>
  );
}

/** For example `Mailbox: n3, waiting: 77`. The `calls` inspection omits servers that lost no calls. */
function lookText({ look, rows }: IncidentFinding): string {
  const side = (look === "calls" ? look : look.split(".")[1]) as Side;
  const told = rows.filter(({ figures }) => side !== "calls" || figures["lost"] !== 0);
  const texts = told.map(({ server, figures }) => `${server}, ${foundText(side, figures)}`);
  return `${WORDS[side]}: ${texts.join("; ") || filled(WORDS.callsFound, { lost: 0, asked: sumOf(rows) })}`;
}

function sumOf(rows: IncidentFinding["rows"]): number {
  return rows.reduce((sum, { figures }) => sum + (figures["asked"] ?? 0), 0);
}

function Onwards({ verdict }: { readonly verdict: IncidentVerdict }) {
  const { place } = useIncident();
  const { points, looks, lostS } = verdict;
  const result = filled(WORDS.result, { seed: place.seed, points, looks, lost: lostS });
  return (
    <div className="control-row">
      <IncidentLink seed={place.seed + 1} isPrimary>
        {WORDS.next}
      </IncidentLink>
      <Button onPress={() => void copyText(`${result} ${linkTo(place.seed)}`)}>{WORDS.copy}</Button>
      <Button onPress={leaveIncident}>{WORDS.around}</Button>
    </div>
  );
}
