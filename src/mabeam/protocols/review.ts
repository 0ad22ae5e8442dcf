/** What every Raft server does with a PBFT session's conclusion in a run with safeguards, before it takes effect. */

import { err, ok } from "#beam/base/index.ts";
import type { ConclusionReview } from "../variables/index.ts";
import { SKIPS_CERTIFICATE } from "./bugs.ts";
import type { PbftResult } from "./pbft-session.ts";
import { groupOf, whyUncertified } from "./pbft-tally.ts";

export const reviewCertificate: ConclusionReview = (proposal, command, hasDefect) => {
  if (proposal.protocol !== "pbft") return ok(command);
  const problem = hasDefect(SKIPS_CERTIFICATE) ? undefined : whyUncertified(proposal, command);
  if (problem !== undefined) return err(problem);
  const { quorum, tolerated } = groupOf(proposal.id, proposal);
  const result: PbftResult = { protocol: "pbft", quorum, tolerated };
  return ok({ ...command, result });
};
