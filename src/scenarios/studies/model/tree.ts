/** The supervision trees of a study: its server on one node, and independently restarted agents on the others. */

import { type ChildSpec, defineSupervisor, namedServer } from "#beam/otp/index.ts";
import { STUDY, STUDY_OWNER, TUNER } from "./names.ts";
import { type StudyPlan, studyModule } from "./study-server.ts";
import { type TunerPlan, tunerModule } from "./tuner.ts";

export const STUDY_ROOM = "study_room";
export const TUNER_ROOM = "tuner_room";

const FLAGS = { strategy: "one_for_one", intensity: 10, period: 10 } as const;

const server = (module: string, plan: StudyPlan | TunerPlan, name: string): ChildSpec =>
  namedServer(name, plan as never, module);

const studyRoom = defineSupervisor(STUDY_ROOM, (_ctx, plan: StudyPlan) => [
  "ok",
  [FLAGS, [server(STUDY, plan, STUDY)]],
]);

const tunerRoom = defineSupervisor(TUNER_ROOM, (_ctx, plans: readonly TunerPlan[]) => [
  "ok",
  [FLAGS, plans.map((plan) => server(TUNER, plan, plan.name))],
]);

/** The study's owner, which runs beside the study on a node whose agents agree on variables. */
export const STUDY_OWNER_CHILD: ChildSpec = namedServer(STUDY_OWNER);

/** All modules of a study except its datasets; list them in a scenario's code. */
export const STUDY_MODULES = [studyRoom, tunerRoom, studyModule, tunerModule];
