/** The invariants of access control and of the audit log. Each looks at what an entry of the Raft log did when it was first applied. */

import type { Node, Term } from "#beam/kernel/index.ts";
import type { Checker, RunningChecker } from "#beam/world/checkers/checker.ts";
import { AppendMap } from "#beam/world/checkers/memory/append-map.ts";
import { Cell, type Memory } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { processAt } from "#beam/world/process-at.ts";
import { CONSENSUS, consensusStateOf, machineOf } from "#foundation/consensus/index.ts";
import { type AuditEntry, hashOfEntry, NO_HASH } from "#foundation/security/audit/index.ts";
import { isSignedBy, publicKeyOf } from "#foundation/security/signatures/index.ts";
import { firstProblem } from "#mabeam/checkers/index.ts";
import { type CoordinatorState, VARIABLES } from "#mabeam/coordination/index.ts";
import { readServerState } from "#mabeam/platform/index.ts";
import { QUORUM_VOTED, uncastVoteIn, VOTES_WERE_CAST } from "#mabeam/protocols/index.ts";
import { type Answer, coordinatorOn, openStepsIn } from "#mabeam/rounds/index.ts";
import { machineNameFor } from "#mabeam/variables/index.ts";
import { readLocalPolicy } from "./model/local-policy.ts";
import { CLUSTER, type Role, SEND_BALLOT } from "./model/names.ts";
import { isPermitted } from "./model/policy.ts";
import { statementOf } from "./model/requests.ts";
import { readSecured, type SecuredState } from "./model/state.ts";
import { updateRequest } from "./model/statements.ts";

const VOTES_AUTHENTIC = "security_votes_authentic";

const afterServer = (server: string): ChangeDetector => ({ after: { server }, lookAt: () => 1 });
const [APPLIED, VOTED] = [afterServer(CONSENSUS), afterServer(VARIABLES)];

interface Rule {
  /** `sinceIndex`: entries up to it have been checked. */
  readonly check: (state: SecuredState, sinceIndex: number) => string | undefined;
  /** Called also after each turn of a variables server. */
  readonly observe?: (node: Node) => void;
  readonly memory?: readonly Memory[];
}

function watchLog({ check, observe, memory = [] }: Rule): RunningChecker {
  const checkedIndex = new Cell<number | undefined>(undefined);
  const detectors = observe === undefined ? [APPLIED] : [APPLIED, VOTED];
  return watch({
    memory: [checkedIndex, ...memory],
    subscriptions: detectors.map((detector) => ({ detector, changeBits: 1 })),
    appliesTo: (node) => (readSecured([node])?.audit.length ?? 0) > 0,
    look(node, compared) {
      observe?.(node);
      const process = processAt(node, CONSENSUS);
      const replicated = process && consensusStateOf(process)?.replicated;
      const sinceIndex = checkedIndex.value;
      if (replicated === undefined || replicated.index <= (sinceIndex ?? -1)) return undefined;
      checkedIndex.value = replicated.index;
      if (sinceIndex === undefined) return undefined;
      compared();
      return check(replicated.machineState as SecuredState, sinceIndex);
    },
  });
}

function entriesSince({ audit }: SecuredState, sinceIndex: number): readonly AuditEntry[] {
  return audit.slice(audit.findLastIndex(({ logIndex }) => logIndex <= sinceIndex) + 1);
}

function votesSince({ proposals }: SecuredState, sinceIndex: number) {
  return proposals.flatMap((proposal) =>
    proposal.votes
      .filter(({ index, decision }) => index > sinceIndex && decision !== "abstain")
      .map((vote) => ({ proposal, vote })),
  );
}

const votesAuthentic: Checker = {
  id: VOTES_AUTHENTIC,
  title: "Authenticity: every counted vote was cast by the agent that it names.",
  source: "the security policy",
  create(world) {
    const cast = new AppendMap<string, string>();
    return watchLog({
      memory: [cast],
      observe(node) {
        for (const { votes } of readServerState<CoordinatorState>(node, VARIABLES)?.locals ?? [])
          for (const { proposal, agent, incarnation, decision } of votes) {
            const key = `${proposal} ${agent} ${incarnation} ${decision}`;
            if (!cast.has(key)) cast.set(key, agent);
          }
      },
      check(state, sinceIndex) {
        const fresh = votesSince(state, sinceIndex);
        const concluded = new Set(
          fresh.flatMap(({ proposal }) => (proposal.protocol === undefined ? [] : [proposal])),
        );
        const uncast = firstProblem([...concluded], (proposal) => uncastVoteIn(world.nodes, proposal));
        if (uncast !== undefined) return uncast;
        const forged = fresh.find(
          ({ proposal, vote }) =>
            proposal.protocol === undefined &&
            !cast.has(`${proposal.id} ${vote.agent} ${vote.incarnation} ${vote.decision}`),
        );
        return (
          forged &&
          `proposal ${forged.proposal.number} counts a vote of ${forged.vote.agent} that the agent never cast`
        );
      },
    });
  },
};

const permissionsEnforced: Checker = {
  id: "security_permissions_enforced",
  title: "Authorisation: a request is allowed only if its principal's role permits it.",
  source: "the security policy",
  create: () =>
    watchLog({
      check(state, sinceIndex) {
        const wrong = entriesSince(state, sinceIndex).find(
          ({ outcome, role, action, resources }) =>
            outcome === "allowed" &&
            !isPermitted(role as Role | null, action === SEND_BALLOT ? "vote" : action, resources),
        );
        return (
          wrong &&
          `the ${wrong.role} ${wrong.principal} was allowed to ${wrong.action} ${wrong.resources.join(", ")}`
        );
      },
    }),
};

function brokenLink(state: SecuredState, sinceIndex: number): string | undefined {
  const { audit } = state;
  for (let at = audit.length - entriesSince(state, sinceIndex).length; at < audit.length; at++) {
    const entry = audit[at] as AuditEntry;
    if (entry.previous !== (audit[at - 1]?.hash ?? NO_HASH) || entry.hash !== hashOfEntry(entry))
      return `the audit entry for log index ${entry.logIndex} is not chained to the one before`;
  }
  return undefined;
}

function unaudited(state: SecuredState, sinceIndex: number): string | undefined {
  const allowed = entriesSince(state, sinceIndex).filter(({ outcome }) => outcome === "allowed");
  // The version that records an operator's `configure` follows from a write to the config server, not from a request to the log.
  const opened = state.proposals.flatMap(({ proposer, session, isForced, transitions: [first] }) =>
    first !== undefined && first.index > sinceIndex && session !== "configure"
      ? [{ principal: proposer, action: isForced ? "force" : "propose", index: first.index }]
      : [],
  );
  const voted = votesSince(state, sinceIndex).map(({ vote }) => ({
    principal: vote.agent,
    action: "vote",
    index: vote.index,
  }));
  const missing = [...opened, ...voted].find(
    ({ principal, action, index }) =>
      !allowed.some(
        (entry) =>
          entry.logIndex === index &&
          entry.action === action &&
          (entry.principal === principal || entry.principal === CLUSTER),
      ),
  );
  return (
    missing &&
    `the audit log does not show that ${missing.principal} was allowed to ${missing.action} at log index ${missing.index}`
  );
}

const auditComplete: Checker = {
  id: "security_audit_chain",
  title: "Audit: the log is one hash chain, with an entry for every proposal and counted vote.",
  source: "the security policy",
  create: () =>
    watchLog({ check: (state, sinceIndex) => brokenLink(state, sinceIndex) ?? unaudited(state, sinceIndex) }),
};

/** Agents sign also while signatures are off. */
function whyForged(answer: Answer<Term>, protocol: string): string | undefined {
  const { principal, body, detail, credentials } = updateRequest(answer, protocol);
  if (isSignedBy(publicKeyOf(principal), statementOf(body, principal, ""), credentials?.signature ?? ""))
    return undefined;
  return `${detail} of ${protocol} counts an update that ${principal} never sent`;
}

/** The invariant of updates. It looks at the answers that the round coordinators count, whatever they have decided about them. */
const updatesAuthentic: Checker = {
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

export const SECURITY_CHECKERS: readonly Checker[] = [
  votesAuthentic,
  permissionsEnforced,
  auditComplete,
  updatesAuthentic,
];

export function whyForgeryExpected(checker: string, nodes: readonly Node[]): string | undefined {
  const isOff =
    checker === updatesAuthentic.id
      ? nodes.some((node) => !readLocalPolicy(node).requiresSignatures)
      : [VOTES_AUTHENTIC, VOTES_WERE_CAST, QUORUM_VOTED].includes(checker) &&
        readSecured(nodes)?.security.requiresSignatures === false;
  return isOff ? "signatures are off" : undefined;
}
