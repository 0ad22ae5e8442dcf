/** The Agents page: the team's picture and learning curve, and the steps, votes and predictions of one agent. */

import { labelVariable, variableWords, withTitles } from "#analysis/narration/variable-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { isBackground } from "#analysis/trials/in-play.ts";
import { labelAgent, nodeName, SECOND_US } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import {
  type AgentReading,
  isAboutOwnSystem,
  type PlatformParameters,
  readAgentStates,
  readAgentSteps,
  readAgents,
  readClasses,
  readInterests,
  readMetric,
  readStatus,
  readTeam,
  readVotes,
} from "#mabeam/platform/index.ts";
import type { TeamData } from "#worker/assigns/agents.ts";
import { type LiveView, textParam, type ViewParams } from "#worker/live-view.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import { readOffers } from "../../shared/view/offers.ts";
import { encodePixels, predictionsOf } from "../../shared/view/rows.ts";
import { scorePointsOf } from "../../shared/view/score-points.ts";
import {
  type Exchange,
  exchangesIn,
  RECENT_US,
  type StepsByAgent,
  sampleOf,
  wholeSecondUs,
} from "./agent-exchanges.ts";
import {
  type NoteContext,
  noteOf,
  rareSentences,
  readNoteContext,
  routineSentences,
  settingsText,
} from "./agent-notes.ts";
import type { AgentDetail, AgentsData, AgentVote, LearningCurve } from "./assigns.ts";
import { verbsFor } from "./lifecycle.ts";

const PREDICTIONS_SHOWN = 15;
const MISTAKES_SHOWN = 7;
const POINTS_PLOTTED = 150;
const VOTES_SHOWN = 8;
/** A market trades a model only now and then, and the card must not change in between. */
const SHARING_US = 10_000_000;
const SPAN_S = { min: 8, max: 90 } as const;

/** Parameter `agent`: the selected one; by default the first. */
export function createAgentsView(): LiveView<"agents"> {
  return {
    name: "agents",
    render: (run, _driving, params) => ({ data: hasPlatform(run) ? readAgentsPage(run, params) : null }),
  };
}

/** What the parts of the page are read from. */
interface Sources extends NoteContext {
  readonly showsModel: boolean;
  readonly agents: readonly AgentReading[];
  readonly chosen: AgentReading | undefined;
  readonly steps: StepsByAgent;
  readonly exchanges: readonly Exchange[];
  /** The exchanges of the last seconds. */
  readonly recent: readonly Exchange[];
}

function readAgentsPage(run: Run, params: ViewParams): AgentsData {
  const { nodes, nowUs, parameters } = run.world;
  const agents = readAgents(nodes);
  const chosen = agents.find(({ agent }) => agent === textParam(params, "agent")) ?? agents[0];
  const showsModel = !isAboutOwnSystem(nodes);
  const steps = readAgentSteps(nodes, agents);
  const exchanges = showsModel ? exchangesIn(steps, nowUs) : [];
  const recent = exchanges.filter(({ atUs }) => wholeSecondUs(nowUs) - atUs <= RECENT_US);
  const sources = { ...readNoteContext(run), showsModel, agents, chosen, steps, exchanges, recent };
  const [proposal] = sources.proposals;
  const status = readStatus(run.world);
  const team = teamOf(sources);
  const offers = readOffers(run, status);
  return {
    showsModel,
    metric: readMetric(nodes),
    team,
    curve: showsModel ? readCurve(run) : null,
    sharing: sharingOf(sources, team.servers),
    proposal: proposal
      ? { by: proposal.by, state: proposal.state, change: settingsText(run, proposal.changes) }
      : null,
    isTuning: (parameters as PlatformParameters).tuning !== "off",
    offers: {
      ...offers,
      ...(showsModel && { traffic: null }),
      kill: chosen?.agent === textParam(params, "agent") ? killing(chosen, offers.kill) : offers.kill,
    },
    nodesUp: status.nodes.flatMap((state, index) => (state === "up" ? nodeName(index) : [])),
    detail: chosen === undefined ? null : detailOf(chosen, sources),
  };
}

/** The button hits the agent that the user has selected, as long as it runs. */
function killing({ agent, node, status }: AgentReading, usual: AgentsData["offers"]["kill"]): typeof usual {
  if (status !== "running") return usual;
  const action = { kind: "kill_process", target: `${nodeName(node)}:${agent}`, reason: "kill" } as const;
  return { ...usual, title: `Kill ${labelAgent(agent, "words")}`, action };
}

function teamOf(sources: Sources): TeamData {
  const { run, showsModel, agents, chosen, steps, exchanges, recent } = sources;
  const { nodes } = run.world;
  const { target, classes, examples, recallOf } = readClasses(nodes[0] as Node);
  const interests = new Map(
    readInterests(nodes).flatMap(({ title, agents }) => agents.map((one) => [one, title])),
  );
  const roster = new Set(readTeam(nodes).roster.map(({ agent }) => agent));
  const servers = [...new Set(exchanges.flatMap(({ from, to }) => [from, to]))]
    .filter((end) => !roster.has(end))
    .sort();
  const present = new Set([...servers, ...agents.flatMap(({ agent, pid }) => (pid === null ? [] : agent))]);
  const selected = chosen?.agent ?? null;
  const arrows = sampleOf(
    recent.filter(({ from, to }) => present.has(from) && present.has(to)),
    selected,
    servers,
  );
  return {
    shows: !showsModel ? "interests" : classes.length === 0 ? "r2" : "classes",
    ...{ target, classes, servers, selected },
    examples: examples.map(encodePixels),
    rows: agents.map((reading) => {
      const { agent, node, status } = reading;
      const own = steps.get(agent) ?? [];
      const score = showsModel ? reading.accuracy : null;
      const newest = score === null ? [] : own.filter(({ kind }) => kind === "validated").slice(-1);
      return {
        agent,
        node: nodeName(node),
        isWorking: status === "running",
        score,
        recall: score === null ? [] : recallOf(own).map((share) => share && Math.round(100 * share)),
        errors: recallOf(newest).map((share) => (share === null ? null : Math.round(100 * (1 - share)))),
        interest: interests.get(agent) ?? null,
        note: noteOf(reading, own, sources),
      };
    }),
    arrows: arrows.map(({ from, to }) => ({ from, to })),
    sendsModels: servers.length === 0,
  };
}

function sharingOf({ run, exchanges }: Sources, [server]: readonly string[]): AgentsData["sharing"] {
  const lately = exchanges.filter(({ atUs }) => run.world.nowUs - atUs <= SHARING_US);
  if (lately.some(({ what }) => what === null)) return { kind: "averaging" };
  const whatOf = (end: "from" | "to"): string | null =>
    lately.findLast((one) => one[end] === server)?.what ?? null;
  const [sent, received] = [whatOf("to"), whatOf("from")];
  if (server !== undefined && (sent ?? received) !== null) return { kind: "server", server, sent, received };
  return lately.length > 0 ? { kind: "sending" } : null;
}

function readCurve(run: Run): LearningCurve {
  const { nowUs, actions } = run.world;
  const nowS = Math.ceil(nowUs / SECOND_US);
  const fromS = Math.max(0, nowS - SPAN_S.max);
  return {
    spanS: [fromS, Math.max(SPAN_S.min, nowS)],
    points: scorePointsOf(run).flatMap(({ atS, accuracy }) =>
      accuracy === null || atS < fromS ? [] : [[atS, accuracy.mean, accuracy.low, accuracy.high] as const],
    ),
    changesS: run.notes
      .filter(({ record }) => actions.find(record.action.kind)?.retunes === "training")
      .map(({ record }) => record.atUs / SECOND_US)
      .filter((atS) => atS >= fromS),
  };
}

function detailOf(chosen: AgentReading, sources: Sources): AgentDetail {
  const { run, showsModel, agents, exchanges } = sources;
  const { nodes, scenario, nowUs } = run.world;
  const { agent } = chosen;
  const steps = sources.steps.get(agent) ?? [];
  const titleOf = (variable: string): string => labelVariable(variableWords(scenario, variable));
  const sampleCount = readMetric(nodes) === "r2" ? POINTS_PLOTTED : PREDICTIONS_SHOWN;
  return {
    agent: chosen,
    steps: [
      ...(showsModel ? routineSentences(agent, steps, exchanges, nowUs) : []),
      ...rareSentences(agent, steps, sources),
    ],
    verbs: verbsFor(chosen.status),
    votes: recentVotes(nodes, agent, titleOf).map(({ vote, ...one }) => ({
      ...one,
      vote: { ...vote, reason: vote.reason && withTitles(scenario, vote.reason) },
    })),
    predictions: showsModel ? predictionsOf(nodes, agents, agent, { count: sampleCount }) : null,
    mistakes:
      showsModel && chosen.accuracy !== null && readClasses(nodes[0] as Node).target === null
        ? predictionsOf(nodes, agents, agent, { count: MISTAKES_SHOWN, only: "mistakes" })
        : null,
  };
}

/** Newest first. */
export function recentVotes(
  nodes: readonly Node[],
  agent: string,
  titleOf: (variable: string) => string = String,
): readonly AgentVote[] {
  const team = readTeam(nodes);
  const states = readAgentStates(nodes, team);
  return team.proposals
    .filter(({ electorate }) => electorate.some((elector) => elector.agent === agent))
    .filter((proposal) => !isBackground(nodes, proposal))
    .slice(-VOTES_SHOWN)
    .reverse()
    .flatMap((proposal) =>
      readVotes(nodes, proposal, states)
        .filter((vote) => vote.agent === agent)
        .map((vote) => ({
          id: proposal.id,
          change: proposal.changes.map(({ variable, value }) => `${titleOf(variable)} = ${value}`).join(", "),
          state: proposal.state,
          vote,
        })),
    );
}
