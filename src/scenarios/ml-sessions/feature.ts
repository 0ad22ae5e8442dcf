/** The platform's agents also work together in sessions. */

import { namedServer } from "#beam/otp/index.ts";
import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import { CONSENSUS } from "#foundation/consensus/index.ts";
import type {
  ClusterExtension,
  PlatformFeature,
  PlatformParameters,
  PlatformSetup,
} from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { sessionDataOf } from "./kinds/data.ts";
import { manifest } from "./manifest.ts";
import { SESSIONS_MACHINE } from "./model/machine.ts";
import { DEADLINE_MS, KINDS, SESSION_MANAGER } from "./model/names.ts";
import { createParticipantRole } from "./model/participant-role.ts";
import { createSessionManager } from "./model/session-server.ts";
import { countSessions, readSessions, SESSION_DATA } from "./readings.ts";
import { en } from "./text/en.ts";

const [min, initial, max] = DEADLINE_MS;

const PARAMETERS = [
  {
    name: "demoSessions",
    title: "Sessions that start by themselves",
    initial: KINDS.length,
    min: 0,
    max: 1_000,
    isWhole: true,
  },
  { name: "sessionDeadlineMs", title: "Session deadline (ms)", initial, min, max },
  {
    name: "warmUpMs",
    title: "Requested sessions wait for training until (ms)",
    initial: 0,
    min: 0,
    max: 60_000,
  },
  { name: "shareModels", title: "Agents average their models", initial: true },
] as const satisfies readonly ParameterSpec[];

export type MlSessionsParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

function cluster({ parameters, task }: PlatformSetup<MlSessionsParameters>): ClusterExtension {
  const data = sessionDataOf(task);
  const name = SESSION_MANAGER;
  const deadlineMs = Number(parameters.sessionDeadlineMs);
  const manager = createSessionManager({
    data,
    deadlineMs,
    demonstrations: Number(parameters.demoSessions),
    warmUpUs: 1_000 * Number(parameters.warmUpMs),
  });
  return {
    modules: [manager, { name: SESSION_DATA, callbacks: data }],
    children: () => [namedServer(name)],
    services: [{ name, dependsOn: [CONSENSUS] }],
    machines: [SESSIONS_MACHINE],
    role: createParticipantRole(data, parameters.shareModels === true),
  };
}

export const FEATURE: PlatformFeature<MlSessionsParameters> = {
  ...manifest.platformFeature,
  parameters: PARAMETERS,
  campaignParameters: { nodes: 3, demoSessions: 12, sessionDeadlineMs: 3_000 },
  cluster,
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  sampleTelemetry: countSessions,
  keyResults: ["kind", "status", "passed", "answer"],
  summarize: (nodes) => ({ sessions: readSessions(nodes) }),
};
