/** Base for the checkers of this feature: a rule that sees each turn of an agent on a device, and its state before. */

import type { Node, Pid } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { LEARNER } from "#mabeam/agents/core/index.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import { type Device, deviceOf } from "../model/device.ts";

export interface Turn<Note> {
  readonly world: WorldView;
  readonly node: Node;
  readonly agent: AgentState;
  readonly device: Device;
  /** Both are undefined at the first turn of a process. */
  readonly before: AgentState | undefined;
  readonly note: Note | undefined;
}

/** `note` comes back with the next turn of the same process. */
export type Verdict<Note> = { readonly problem?: string | undefined; readonly note?: Note | undefined };

function deviceAgentOf({ ran }: Node): AgentState | undefined {
  const server = ran && serverStateOf(ran);
  const agent = server?.module === LEARNER ? (server.state as AgentState) : undefined;
  return agent && deviceOf(agent) && agent;
}

const detector: ChangeDetector = {
  after: "turn",
  lookAt: (node) => (deviceAgentOf(node) === undefined ? 0 : 1),
};

interface Description extends Omit<Checker, "create"> {
  /** Whether a device has what the invariant is about; until then it is not applicable. */
  readonly appliesTo?: (device: Device) => boolean;
}

export function deviceChecker<Note = never>(
  { appliesTo = () => true, ...description }: Description,
  rule: (turn: Turn<Note>) => Verdict<Note>,
): Checker {
  return {
    ...description,
    create(world) {
      type Last = {
        readonly pid: Pid | undefined;
        readonly agent: AgentState;
        readonly note: Note | undefined;
      };
      const seen = new SmallMap<string, Last>();
      return watch({
        memory: [seen],
        subscriptions: [{ detector, changeBits: 1 }],
        appliesTo(node) {
          const agent = deviceAgentOf(node);
          const device = agent && deviceOf(agent);
          return device !== undefined && appliesTo(device);
        },
        look(node, compared) {
          const agent = deviceAgentOf(node);
          const device = agent && deviceOf(agent);
          if (agent === undefined || device === undefined) return undefined;
          compared();
          const [key, pid] = [`${node.name}:${agent.spec.id}`, node.ran?.pid];
          const last = seen.get(key)?.pid === pid ? seen.get(key) : undefined;
          const { problem, note } = rule({
            world,
            node,
            agent,
            device,
            before: last?.agent,
            note: last?.note,
          });
          seen.set(key, { pid, agent, note });
          return problem && `${agent.spec.id} ${problem}`;
        },
      });
    },
  };
}
