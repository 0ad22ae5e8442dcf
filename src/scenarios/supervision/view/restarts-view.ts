/** The data of the picture that suits the scenario: the three strategies, the restart intensity, or the workers' lives. */

import type { Run } from "#analysis/run/run.ts";
import type { LiveView } from "#worker/live-view.ts";
import { livesIn, type WorkerLife } from "../model/lives.ts";
import { type Intensity, readIntensity } from "./read-intensity.ts";
import { readStrategies, type StrategyTree } from "./read-strategies.ts";

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** At most one of the first three is set. */
    readonly restarts: {
      readonly trees: readonly StrategyTree[] | null;
      readonly intensity: Intensity | null;
      readonly lives: readonly WorkerLife[] | null;
      /** With `lives`, the pids that an input has killed. */
      readonly killed: readonly string[];
    };
  }
}

const killedIn = ({ notes }: Run): readonly string[] =>
  notes.flatMap(({ record: { action } }) => (action.kind === "kill_process" ? action.target : []));

export function createRestartsView(): LiveView<"restarts"> {
  return {
    name: "restarts",
    render(run) {
      const { id } = run.world.scenario;
      return {
        trees: id === "supervision-basics" || id === "supervision-strategies" ? readStrategies(run) : null,
        intensity: id === "let-it-crash" ? readIntensity(run) : null,
        lives: id === "who-noticed" ? livesIn(run.world) : null,
        killed: id === "who-noticed" ? killedIn(run) : [],
      };
    },
  };
}
