/**
 * Model selection by single elimination. Each agent enters a snapshot of its model, so it may be lost afterwards. In a
 * match, the model with the lower loss on a random half of the selection rows wins.
 */

import { createPrng } from "#beam/base/index.ts";
import { shuffledIndices } from "#beam/numeric/index.ts";
import { evaluate, type PackedModel, takeRows } from "#ml/learning/index.ts";
import { ENTRANTS_MAX } from "../model/names.ts";
import type { Step } from "../model/session.ts";
import { flopsOfScoring } from "./data.ts";
import { type Task, TOO_FEW_AGENTS, type Workflow } from "./workflow.ts";

type Entrant = { readonly name: string; readonly model: PackedModel; readonly score: number };
type Input = { readonly enter: string } | { readonly pair: readonly Entrant[]; readonly seed: number };

interface Match {
  readonly round: number;
  readonly players: readonly { readonly name: string; readonly loss: number }[];
  readonly winner: string;
}

/** Reads a match back from its title and text, which are all that the log keeps of a step after the session. */
export function matchIn({ stage, title, text }: Step): Match | undefined {
  const names = /^Round \d+: (\S+) against (\S+)$/.exec(title)?.slice(1);
  const [, winner, ...losses] = /^(\S+) wins; loss (\S+) against (\S+)$/.exec(text) ?? [];
  if (names === undefined || winner === undefined) return undefined;
  return { round: stage, winner, players: names.map((name, i) => ({ name, loss: Number(losses[i]) })) };
}

export const tournament: Workflow<Input, Entrant> = {
  participants: [2, ENTRANTS_MAX],
  question: () => "Which agent has the best model?",
  next({ participants, seed }, [entries, ...rounds]) {
    if (entries === undefined)
      return participants.map((agent) => ({
        title: `Enter the model of ${agent}`,
        agent,
        input: { enter: agent },
      }));
    const entrants = entries.map(({ output }) => output);
    // An entrant without an opponent has a bye, and plays first in the next round.
    const left = rounds.reduce(
      (before, matches) => [...before.slice(2 * matches.length), ...matches.map(({ output }) => output)],
      entrants,
    );
    const [winner] = left;
    if (winner === undefined || entrants.length < 2) return TOO_FEW_AGENTS;
    if (left.length === 1) {
      const members = entrants.map(({ name, score }) => ({ name, score }));
      return {
        status: "completed",
        result: { kind: "tournament", winner: winner.name, score: winner.score, members },
      };
    }
    return Array.from({ length: Math.floor(left.length / 2) }, (_, match): Task<Input> => {
      const pair = left.slice(2 * match, 2 * match + 2);
      const title = `Round ${rounds.length + 1}: ${pair.map(({ name }) => name).join(" against ")}`;
      return { title, input: { pair, seed: seed + rounds.length } };
    });
  },
  work(input, { selection, check }, model) {
    if ("enter" in input) {
      const output = { name: input.enter, model, score: evaluate(model, check).accuracy };
      return { output, text: "entered", flops: flopsOfScoring(model, check) };
    }
    const order = shuffledIndices(selection.rows, createPrng("match", input.seed));
    const rows = takeRows(selection, order.subarray(0, Math.ceil(selection.rows / 2)));
    const losses = input.pair.map((entrant) => evaluate(entrant.model, rows).loss);
    const output = input.pair[losses.indexOf(Math.min(...losses))] as Entrant;
    const text = `${output.name} wins; loss ${losses.map((loss) => loss.toFixed(3)).join(" against ")}`;
    return { output, text, flops: flopsOfScoring(model, rows, rows) };
  },
};
