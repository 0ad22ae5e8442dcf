/**
 * One job on its way: the coordinator asks the holder of each shard, asks again, and moves the shards of an agent that fails.
 *
 * Invariant: a job closes with exactly one answer for each shard. The first counts, from whichever agent it comes.
 */

import type { Context } from "#beam/kernel/index.ts";
import type { AgentRecord } from "#mabeam/variables/index.ts";
import { BOOSTING, COUNTS_SHARD_TWICE, NEVER_ASKS_AGAIN, SKIPS_LOST_SHARD } from "./names.ts";
import type { Answer, Request } from "./protocol.ts";
import { type Holders, type Standings, withFailure } from "./shards.ts";
import type { Work } from "./steps.ts";

const RESEND_US = 400_000;
const DEADLINE_US = 1_000_000;

type Asked = { readonly agent: string; readonly firstUs: number; readonly lastUs: number };

export type Gathering = Work & {
  readonly key: string;
  readonly openedUs: number;
  /** By shard. */
  readonly asked: readonly (Asked | null)[];
  readonly answers: readonly Answer[];
};

export function hasAnswered({ answers }: Gathering, shard: number): boolean {
  return answers.some((answer) => answer.shard === shard);
}

export function isComplete(ctx: Context, open: Gathering, holders: Holders): boolean {
  const { asked, answers } = open;
  if (answers.length >= asked.length) return true;
  if (!ctx.hasDefect(SKIPS_LOST_SHARD) || answers.length === 0) return false;
  return asked.every(
    (one, shard) => hasAnswered(open, shard) || (one !== null && one.agent !== holders[shard]),
  );
}

export function withResult(ctx: Context, open: Gathering, answer: Answer): Gathering {
  if (hasAnswered(open, answer.shard) && !ctx.hasDefect(COUNTS_SHARD_TWICE)) return open;
  return { ...open, answers: [...open.answers, answer] };
}

export function withMissedDeadlines(before: Standings, open: Gathering, nowUs: number): Standings {
  return open.asked.reduce((standings, one, shard) => {
    const isLate = one !== null && nowUs - one.firstUs > DEADLINE_US && !hasAnswered(open, shard);
    return isLate ? withFailure(standings, one.agent, nowUs) : standings;
  }, before);
}

/** Sends the requests that are due. */
export function ask(
  ctx: Context,
  open: Gathering,
  holders: Holders,
  running: readonly AgentRecord[],
): Gathering {
  const nowUs = ctx.now();
  const asked = open.asked.map((before, shard) => {
    const isSame = before !== null && before.agent === holders[shard];
    // The pause grows, so that a slow link is not filled with copies of an answer.
    if (
      isSame &&
      nowUs - before.lastUs < Math.min(2 * DEADLINE_US, RESEND_US + before.lastUs - before.firstUs)
    )
      return before;
    const holder = running.find(({ agent }) => agent === holders[shard]);
    if (holder === undefined || hasAnswered(open, shard)) return before;
    if (before !== null && ctx.hasDefect(NEVER_ASKS_AGAIN)) return before;
    const { agent, node } = holder;
    const request: Request = {
      key: open.key,
      job: open.job,
      shard,
      shards: open.asked.length,
      replyTo: ctx.self,
    };
    ctx.send({ name: agent, node }, [BOOSTING, "request", request]);
    return { agent, firstUs: isSame ? before.firstUs : nowUs, lastUs: nowUs };
  });
  return asked.every((one, shard) => one === open.asked[shard]) ? open : { ...open, asked };
}
