/** Reads the sessions into what the page shows. */

import type { World } from "#beam/world/world.ts";
import { readTeam } from "#mabeam/platform/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import type { MlSessionsParameters } from "../feature.ts";
import { isRegression } from "../kinds/data.ts";
import { sessionsIn } from "../model/session-server.ts";
import { dataOf, readSessions, type SessionReading } from "../readings.ts";
import { type Contest, contestOf } from "./contest.ts";

export type SessionRow = Omit<SessionReading, "steps" | "result" | "question">;

export interface ContestData extends Contest {
  readonly agents: readonly string[];
  /** The number of rows that the scores are measured on. */
  readonly rows: number;
  readonly isRegression: boolean;
  readonly isDigits: boolean;
  /** Set while a requested session waits for the agents to train. */
  readonly waitsUntilUs: number | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly "ml-sessions": {
      /** Newest first. */
      readonly rows: readonly SessionRow[];
      /** The selected session, or else the user's newest, or else the newest. */
      readonly shown: SessionReading | null;
      /** Null in a run without this feature. */
      readonly contest: ContestData | null;
    };
  }
}

function readContest({ nodes, parameters, nowUs, inputs }: World): ContestData | null {
  const check = dataOf(nodes)?.check;
  if (check === undefined) return null;
  const team = readTeam(nodes);
  const warmUpUs = 1_000 * Number((parameters as MlSessionsParameters).warmUpMs);
  const isWaiting =
    nowUs < warmUpUs &&
    inputs.some(({ atUs, action }) => action.kind === "start_ml_session" && atUs <= nowUs);
  return {
    ...contestOf(sessionsIn(team)?.sessions ?? [], check),
    agents: team.roster.filter(({ desired }) => desired !== "retired").map(({ agent }) => agent),
    rows: check.rows,
    isRegression: isRegression(check),
    isDigits: check.target === undefined,
    waitsUntilUs: isWaiting ? warmUpUs : null,
  };
}

export function createSessionsView(): LiveView<"ml-sessions"> {
  return {
    name: "ml-sessions",
    render({ world }, _driving, params) {
      const sessions = readSessions(world.nodes).toReversed();
      return {
        rows: sessions.map(({ steps: _steps, result: _result, question: _question, ...row }) => row),
        shown:
          sessions.find(({ id }) => id === params["session"]) ??
          sessions.find(({ isDemonstration }) => !isDemonstration) ??
          sessions[0] ??
          null,
        contest: readContest(world),
      };
    },
  };
}
