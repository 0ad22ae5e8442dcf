/** The invariant of updates. It looks at the answers that the round coordinators count, whatever they have decided about them. */

import type { Term } from "../../engine/kernel/index.ts";
import type { Checker } from "../../engine/world/checkers/checker.ts";
import { SmallMap } from "../../engine/world/checkers/memory/small-map.ts";
import { watch } from "../../engine/world/checkers/watch.ts";
import { machineOf } from "../../platform/foundation/consensus/index.ts";
import { firstProblem } from "../../platform/mabeam/checkers/index.ts";
import { type Answer, coordinatorOn, openStepsIn } from "../../platform/mabeam/rounds/index.ts";
import { machineNameFor } from "../../platform/mabeam/variables/index.ts";
import { isSignedBy, publicKeyOf } from "../../platform/security/signatures/index.ts";
import { statementOf } from "./model/requests.ts";
import { updateRequest } from "./model/statements.ts";

/** Agents sign also while signatures are off. */
function whyForged(answer: Answer<Term>, protocol: string): string | undefined {
  const { principal, body, detail, credentials } = updateRequest(answer, protocol);
  if (isSignedBy(publicKeyOf(principal), statementOf(body, principal, ""), credentials?.signature ?? ""))
    return undefined;
  return `${detail} of ${protocol} counts an update that ${principal} never sent`;
}

export const updatesAuthentic: Checker = {
  id: "security_updates_authentic",
  title: "Authentic updates: every update that a round counts was sent by the agent that it names.",
  source: "the security policy",
  create({ nodes: [first] }) {
    const initial =
      first &&
      machineOf(
        first,
        machineNameFor(() => false),
      ).initial;
    const protocols = openStepsIn((initial ?? {}) as object).map(({ name }) => name);
    const checked = new SmallMap<string, readonly Answer<Term>[]>();
    return watch({
      memory: [checked],
      subscriptions: protocols.map((server) => ({
        detector: { after: { server }, lookAt: () => 1 },
        changeBits: 1,
      })),
      look: (node, compared) =>
        firstProblem(protocols, (protocol) => {
          const key = `${node.name} ${protocol}`;
          const [known, answers] = [checked.get(key), coordinatorOn(node, protocol)?.open?.answers];
          if (answers === undefined || answers.length === 0 || answers === known) return undefined;
          checked.set(key, answers);
          compared();
          return firstProblem(answers, (one) =>
            known?.includes(one) ? undefined : whyForged(one, protocol),
          );
        }),
    });
  },
};
