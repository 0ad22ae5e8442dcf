/** The role of an agent in sessions: it runs the steps that it is sent, between its own training tasks and votes. */

import { type AgentRole, canComputeNow, computeThen } from "../../../platform/cluster/index.ts";
import type { SessionData } from "../kinds/data.ts";
import { WORKFLOWS } from "../kinds/index.ts";
import { envelope, messageIn } from "./messages.ts";

/** Agents that average their models end up nearly alike, which leaves an ensemble little to gain. */
export function createParticipantRole(data: SessionData, sharesModels: boolean): AgentRole {
  return {
    mayShare: () => sharesModels,
    onMessage(ctx, term, agent) {
      const message = messageIn(term);
      if (message === undefined) return undefined;
      if (message.is === "computed")
        ctx.send(message.replyTo, envelope({ is: "result", result: message.result }));
      if (message.is !== "run" || agent.isSuspended) return agent;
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
