/** The view behind a live class's activities: the ballot, the answers to drawings, and the outcome of a student's fault. */

import { describeOutcome } from "#analysis/faults/outcome.ts";
import type { Run } from "#analysis/run/run.ts";
import { type Node, readObservations } from "#beam/kernel/index.ts";
import { roundTo2Digits } from "#mabeam/agents/core/index.ts";
import { CAST_VOTES, type CastVote, memberNodes, readAgentStates, readTeam } from "#mabeam/platform/index.ts";
import { metricOf, variableOf } from "#mabeam/variables/index.ts";
import type {
  BallotAssigns,
  ClassroomAssigns,
  DrawingResult,
  SeatAssigns,
} from "#worker/assigns/classroom.ts";
import { type Driving, type LiveView, numberParam } from "#worker/live-view.ts";
import { manifest } from "../manifest.ts";
import { CLASSIFICATIONS, type Classification } from "../model/classifier.ts";
import { STUDENT_BALLOTS, type StudentBallot } from "../model/student-votes.ts";
import { type BallotReading, HOLD_MARGIN_US, readBallots, verdictOn } from "../readings.ts";

const NOTES_READ = 200;
/** By then the classifier has answered, unless it has crashed or is paused. */
const ANSWERED_WITHIN_US = 1_000_000;
const UNANSWERED: DrawingResult = { digit: null, probability: 0, agreed: 0, answered: 0 };
const RETOLD_EVERY_US = 200_000;

/** Its parameter `faultUs` says how long a student's fault lasts. */
export function createClassroomView(): LiveView<"classroom"> {
  const readFault = createFaultReader();
  return {
    name: "classroom",
    render(run, driving, params, timeline) {
      const { nodes, scenario, nowUs } = run.world;
      const motion = motionOf(driving, timeline?.isPast === true);
      const isOn = scenario.features?.some(({ id }) => id === manifest.id) === true;
      const reached = readBallots(nodes).filter(({ holdUs }) => holdUs <= nowUs);
      const newest = ballotAssigns(nodes, reached.at(-1));
      const isHeld =
        motion === "paused" && newest?.outcome === "open" && nowUs < newest.holdUs + HOLD_MARGIN_US;
      return {
        motion,
        holds: driving.holds === true,
        nodes: (scenario.features === undefined ? nodes : memberNodes(nodes)).map(({ name }) => name),
        agents: isOn ? readTeam(nodes).placement.children.map(({ id }) => id) : [],
        held: isHeld ? newest : null,
        last: isHeld ? ballotAssigns(nodes, reached.at(-2)) : newest,
        suggestion: isOn ? suggestionOf(nodes) : null,
        drawings: drawingsOf(run),
        fault: readFault(run, numberParam(params, "faultUs", 0)),
      };
    },
  };
}

function motionOf({ playing, seekPercent }: Driving, isPast: boolean): ClassroomAssigns["motion"] {
  if (seekPercent !== null) return "seeking";
  return isPast ? "past" : playing ? "playing" : "paused";
}

function suggestionOf(nodes: readonly Node[]): ClassroomAssigns["suggestion"] {
  const rate = variableOf(readTeam(nodes), "learning_rate")?.value;
  if (typeof rate !== "number") return null;
  return { kind: "propose", target: "learning_rate", value: roundTo2Digits(rate * (rate > 0.1 ? 0.5 : 2)) };
}

function drawingsOf({ notes, world }: Run): ClassroomAssigns["drawings"] {
  const entries = notes.slice(-NOTES_READ).flatMap(({ number, record: { atUs, action } }) => {
    if (action.kind !== "classify_digit") return [];
    const [result] = readObservations<Classification>(world.nodes, CLASSIFICATIONS, number);
    return result === undefined && world.nowUs < atUs + ANSWERED_WITHIN_US
      ? []
      : [[atUs, result ?? UNANSWERED]];
  });
  return Object.fromEntries(entries);
}

/** The run's own outcome is that of the last input, which may be another student's drawing by now. */
function createFaultReader(): (run: Run, faultUs: number) => ClassroomAssigns["fault"] {
  let told = { atUs: -1, toldUs: 0, text: "" };
  return (run, faultUs) => {
    const { notes, world, domain } = run;
    const note = notes
      .slice(-NOTES_READ)
      .findLast(
        ({ record: { action } }) => action.student && world.actions.find(action.kind)?.role === "fault",
      );
    if (note === undefined) return null;
    const { atUs } = note.record;
    if (world.nowUs >= atUs + faultUs) return { atUs, text: null };
    if (told.atUs !== atUs || world.nowUs >= told.toldUs + RETOLD_EVERY_US)
      told = {
        atUs,
        toldUs: world.nowUs,
        text: describeOutcome(run, note, domain.since(note.domainFrom)).text,
      };
    return { atUs, text: told.text };
  };
}

/** One ballot, with each agent's measurement and vote. */
function ballotAssigns(nodes: readonly Node[], reading: BallotReading | undefined): BallotAssigns | null {
  const team = readTeam(nodes);
  const proposal = team.proposals.findLast(({ number }) => number === reading?.proposal);
  if (reading === undefined || proposal === undefined) return null;
  const { name = "Validation loss", isMaximized = false } = metricOf(team, proposal) ?? {};
  const states = readAgentStates(nodes, team);
  const cast = readObservations<CastVote>(nodes, CAST_VOTES, proposal.number);
  const students = readObservations<StudentBallot>(nodes, STUDENT_BALLOTS, proposal.number);
  const shown = (loss: number): number => Number((isMaximized ? -loss : loss).toPrecision(3));
  const seats = proposal.electorate.map(({ agent, incarnation }): SeatAssigns => {
    const isOwn = (one: { readonly agent: string }): boolean => one.agent === agent;
    const { evaluation = null, decision: own = null } = reading.measurements.find(isOwn) ?? {};
    const { accept = [], reject = [] } = students.find(isOwn) ?? {};
    const counted = proposal.votes.find(isOwn);
    const vote = counted ?? cast.findLast(isOwn);
    return {
      agent,
      isDown: vote === undefined && states.get(agent)?.incarnation !== incarnation,
      measured: evaluation && {
        current: shown(evaluation.currentLoss),
        proposed: shown(evaluation.proposedLoss),
      },
      own,
      cast: vote?.decision ?? null,
      isCounted: counted !== undefined,
      accept,
      reject,
    };
  });
  return {
    proposal: proposal.number,
    holdUs: reading.holdUs,
    changes: proposal.changes.map(({ variable, baseValue, value }) => {
      return { variable, from: String(baseValue), to: String(value) };
    }),
    metric: name,
    isMaximized,
    outcome: verdictOn(proposal),
    seats,
  };
}
