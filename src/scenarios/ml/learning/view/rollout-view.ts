/** One proposal's way: its votes, the guard's reports after the switch, and the values that came of it. */

import { isYourProposal } from "../../../../analysis/run/proposers.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import type { ProposalRow, VersionRow } from "../../../../host/assigns/platform.ts";
import type { LiveView } from "../../../../host/live-view.ts";
import { createVariablesView } from "../../../../host/views/variables-view.ts";
import { type Decision, findProposal, readVariables } from "../../../../platform/mabeam/variables/index.ts";

export interface ShownProposal extends Pick<ProposalRow, "changes" | "status" | "watch" | "proposer"> {
  /** The decision is null if the agent's vote was not counted. */
  readonly votes: readonly { readonly agent: string; readonly decision: Decision | null }[];
  /** The versions of its first variable that it and its rollback made. */
  readonly versions: readonly VersionRow[];
  readonly openedAtUs: number;
  /** The version in force, if a later proposal has put another value in the place of this one's. */
  readonly successor: VersionRow | null;
  /** Who proposed that value, if the proposal is still listed. */
  readonly replacedBy?: string | undefined;
  /** It replaced another proposal's value. Agents validate seldom, so a gain in accuracy may still be that one's. */
  readonly sharesGain: boolean;
  /** The agents' mean accuracy before the decision and now; null before they have measured it. */
  readonly accuracy: { readonly before: number | null; readonly now: number } | null;
}

export interface RolloutAssigns {
  /** Null until the variables are registered. */
  readonly learningRate: { readonly value: number; readonly canRollBack: boolean } | null;
  readonly agents: readonly string[];
  readonly shown: ShownProposal | null;
  /** Present where a study looks for the values to propose. */
  readonly study?: {
    readonly text: string;
    readonly best: Readonly<Record<string, number | string | boolean>> | null;
  };
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly rollout: RolloutAssigns;
  }
}

/** For so long the user's proposal stays in view, whatever is proposed after it. */
const OWN_SHOWN_US = 8_000_000;

export function createRolloutView(): LiveView<"rollout"> {
  const variables = createVariablesView();
  return {
    name: "rollout",
    render(run, driving) {
      const { proposals, agents, history, accuracy, variables: rows } = variables.render(run, driving, {});
      const rate = rows["learning_rate"];
      const row = proposals.find((one) => isRecentAndOwn(run, one)) ?? proposals[0];
      const proposal = row && findProposal(readVariables(run.world.nodes), row.id);
      const [before, now] = [
        accuracy.findLast(({ atUs }) => atUs <= (row?.decidedAtUs ?? 0)),
        accuracy.at(-1),
      ];
      const place = row && placeInHistory(row, history);
      const shown = row &&
        place &&
        proposal && {
          ...{ changes: row.changes, status: row.status, watch: row.watch },
          ...{ proposer: row.proposer, openedAtUs: row.openedAtUs },
          votes: proposal.electorate
            .map(({ agent }) => ({
              agent,
              decision: proposal.votes.find((vote) => vote.agent === agent)?.decision ?? null,
            }))
            .sort((a, b) => (a.agent < b.agent ? -1 : 1)),
          ...place,
          replacedBy: proposals.find(({ id }) => id === place.successor?.proposal)?.proposer,
          accuracy: now ? { before: before?.mean ?? null, now: now.mean } : null,
        };
      return {
        learningRate: rate ? { value: Number(rate.value), canRollBack: rate.rollbackTo !== null } : null,
        agents,
        shown: shown ?? null,
      };
    },
  };
}

function placeInHistory(
  { id, changes }: ProposalRow,
  history: readonly VersionRow[],
): Pick<ShownProposal, "versions" | "successor" | "sharesGain"> {
  const all = history.filter(({ variable }) => variable === changes[0]?.variable);
  const versions = all.filter(({ proposal }) => proposal === id);
  const [own, newest] = [versions.at(-1), all.at(-1)];
  const previous = all.find(({ version }) => version + 1 === versions[0]?.version);
  return {
    versions,
    successor: own && newest && newest.value !== own.value ? newest : null,
    sharesGain: previous !== undefined && previous.proposal !== null && previous.rollback === null,
  };
}

function isRecentAndOwn(run: Run, { id, openedAtUs }: ProposalRow): boolean {
  return run.world.nowUs - openedAtUs < OWN_SHOWN_US && isYourProposal(run, id);
}
