/** The weighted majority algorithm, with a floor under the weights so that it follows a change of liars. */

import {
  address,
  defineServer,
  defineSolution,
  type LabConfig,
  noreply,
  reply,
  serverChild,
  started,
  tryCall,
} from "mabeam-live";

const TIMEOUT_US = 20_000;
const PENALTY = 0.5;
const FLOOR = 0.1;

type Decision = "accept" | "reject";
type Weights = Readonly<Record<string, number>>;
type Votes = Record<string, Decision>;
type State = { readonly weights: Weights; readonly votes: Votes };

function decide({ weights, votes }: State): Decision {
  const support = { accept: 0, reject: 0 };
  for (const [voter, vote] of Object.entries(votes)) support[vote] += weights[voter] ?? 0;
  return support.accept > support.reject ? "accept" : "reject";
}

function learn({ weights, votes }: State, right: Decision): Weights {
  const penalised = Object.entries(weights).map(
    ([voter, weight]) => [voter, (votes[voter] ?? right) === right ? weight : weight * PENALTY] as const,
  );
  const mean = penalised.reduce((total, [, weight]) => total + weight, 0) / penalised.length;
  return Object.fromEntries(penalised.map(([voter, weight]) => [voter, Math.max(weight / mean, FLOOR)]));
}

const policy = defineServer<State>("policy", {
  init(ctx, { voters }: LabConfig<{ voters: string[] }>) {
    const saved = ctx.diskGet("weights") as Weights | undefined;
    return started({ weights: saved ?? Object.fromEntries(voters.map((voter) => [voter, 1])), votes: {} });
  },

  *handleCall(ctx, [, proposal]: ["decide", number], _from, { weights }) {
    const votes: Votes = {};
    for (const voter of Object.keys(weights)) {
      const vote = yield* tryCall(ctx, address("voter", voter), ["vote", proposal], TIMEOUT_US);
      if (vote.ok) votes[voter] = vote.value as Decision;
    }
    return reply(decide({ weights, votes }), { weights, votes });
  },

  handleCast(ctx, [, , right]: ["outcome", number, Decision], state) {
    const weights = learn(state, right);
    ctx.diskPut("weights", weights);
    return noreply({ weights, votes: {} });
  },
});

export default defineSolution("voting-policy", {
  modules: [policy],
  start: (config) => serverChild(policy, config),
});
