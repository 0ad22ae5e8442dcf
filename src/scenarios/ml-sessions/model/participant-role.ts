/** The role of an agent in sessions: it runs the steps that it is sent, between its own training tasks and votes. */

import { type AgentRole, canComputeNow, computeThen, observeAgentStep } from "#mabeam/platform/index.ts";
import type { SessionData } from "../kinds/data.ts";
import { WORKFLOWS } from "../kinds/index.ts";
import { envelope, messageIn } from "./messages.ts";

/** As the Agents page calls it. */
const SESSION = "the session";

/** Agents that average their models end up nearly alike, which leaves an ensemble little to gain. */
export function createParticipantRole(data: SessionData, sharesModels: boolean): AgentRole {
  return {
    mayShare: () => sharesModels,
    onMessage(ctx, term, agent) {
      const message = messageIn(term);
      if (message === undefined) return undefined;
      if (message.is === "computed") {
        ctx.send(message.replyTo, envelope({ is: "result", result: message.result }));
        observeAgentStep(ctx, agent, { kind: "sent", peer: SESSION, what: "a result" });
      }
      if (message.is !== "run" || agent.isSuspended) return agent;
      observeAgentStep(ctx, agent, { kind: "received", peer: SESSION, what: "a step to run" });
      const { key, kind, input, replyTo } = message;
      const { output, text, flops } = WORKFLOWS[kind].work(input, data, agent.learnt.model);
      const result = { key, agent: agent.spec.id, text, output };
      const computed = envelope({ is: "computed", result, replyTo });
      if (canComputeNow(ctx, agent, flops, computed)) return computeThen(ctx, agent, flops, computed);
      ctx.send(replyTo, envelope({ is: "declined", key, agent: agent.spec.id }));
      return agent;
    },
  };
}
