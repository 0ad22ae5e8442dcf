/** Reads the sessions into what the page shows. */

import type { LiveView } from "../../../host/live-view.ts";
import { hasRegressionTask, readSessions, type SessionReading } from "../readings.ts";

export type SessionRow = Omit<SessionReading, "steps" | "result" | "question">;

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly "ml-sessions": {
      /** Newest first. */
      readonly rows: readonly SessionRow[];
      /** The selected session, or else the user's newest, or else the newest. */
      readonly shown: SessionReading | null;
      readonly isRegression: boolean;
    };
  }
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
        isRegression: hasRegressionTask(world.nodes),
      };
    },
  };
}
