/** V1, V4 and V9: what may never change about a proposal, on one server or between two. */

import { pluralize } from "#beam/base/index.ts";
import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import { type Elector, isTerminal, type Proposal } from "../variables/index.ts";
import { firstProblem, variablesChecker } from "./variables-checker.ts";

const SOURCE = "Agreement on variables, invariant";

/** V1. */
export const oneProposal = variablesChecker(
  {
    id: "variables_one_proposal",
    title:
      "Proposal idempotency: a request opens at most one proposal, with the same content on every server.",
    source: `${SOURCE} V1`,
    appliesTo: ({ proposals }) => proposals.length > 0,
  },
  () => {
    const known = new AppendMap<string, string>();
    return {
      memory: [known],
      ofChange: ({ after, proposals }, node) => {
        if (new Set(after.proposals.map(({ id }) => id)).size < after.proposals.length) {
          return `${node.name} holds two proposals of one request`;
        }
        return firstProblem(proposals, ({ id, number, changes, proposer }) => {
          const wanted = changes.map(({ variable, value, proposedValue = value, baseVersion }) => {
            return `${variable} = ${String(proposedValue)} over version ${baseVersion}`;
          });
          const content = `${number}: ${wanted.join(" and ")} by ${proposer}`;
          const before = known.get(id);
          if (before === undefined) known.set(id, content);
          return before === undefined || before === content
            ? undefined
            : `${id} is "${content}" on ${node.name}, but was "${before}"`;
        });
      },
    };
  },
);

/** V4. */
export const terminalIsFinal = variablesChecker(
  {
    id: "variables_terminal_is_final",
    title:
      "Proposal finality: a settled, rolled back, rejected, expired, withdrawn or stale proposal never changes.",
    source: `${SOURCE} V4`,
    appliesTo: ({ proposals }) => proposals.some(({ state }) => isTerminal(state)),
  },
  () => {
    const ends = new AppendMap<string, string>();
    return {
      memory: [ends],
      ofChange: ({ before: earlier, proposals }, node) =>
        firstProblem(proposals, (proposal) => {
          if (!isTerminal(proposal.state)) {
            const was = earlier?.proposals.find(({ id }) => id === proposal.id)?.state;
            if (was === undefined || !isTerminal(was)) return undefined;
            return `proposal ${proposal.number} was ${was}, and is ${proposal.state} again on ${node.name}`;
          }
          const end = `${proposal.state} at ${proposal.transitions.at(-1)?.index} with ${pluralize(proposal.votes.length, "vote")}`;
          const before = ends.get(proposal.id);
          if (before === undefined) ends.set(proposal.id, end);
          if (before === undefined || before === end) return undefined;
          return `proposal ${proposal.number} was ${before}, and is ${end} on ${node.name}`;
        }),
    };
  },
);

/** V9. */
export const electorateIsFrozen = variablesChecker(
  {
    id: "variables_electorate_is_frozen",
    title: "Fixed electorate: a proposal's voters do not change while it is open.",
    source: `${SOURCE} V9`,
    appliesTo: ({ proposals }) => proposals.length > 0,
  },
  () => {
    const frozen = new AppendMap<string, readonly Elector[]>();
    return {
      memory: [frozen],
      ofChange: ({ proposals }, node) =>
        firstProblem(proposals, (proposal) => {
          const before = frozen.get(proposal.id);
          if (before === undefined) frozen.set(proposal.id, proposal.electorate);
          if (before === undefined || isSameElectorate(before, proposal)) return undefined;
          const now = proposal.electorate.length;
          return `the electorate of proposal ${proposal.number} has changed on ${node.name}: ${pluralize(before.length, "member")}, now ${now}`;
        }),
    };
  },
);

function isSameElectorate(before: readonly Elector[], { electorate }: Proposal): boolean {
  if (before === electorate) return true;
  if (before.length !== electorate.length) return false;
  return before.every((elector, i) => {
    const other = electorate[i];
    return (
      elector.agent === other?.agent &&
      elector.incarnation === other.incarnation &&
      elector.weight === other.weight
    );
  });
}
