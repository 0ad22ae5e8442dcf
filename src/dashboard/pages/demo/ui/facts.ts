/** What the demo knows of the run on the screen. Its captions and its waiting use nothing else. */

import type { PictureClients } from "#analysis/cluster/picture-data.ts";
import type { TrafficSecond } from "#analysis/cluster/traffic.ts";
import { findResponse, type Incident, type ResponseOf } from "#analysis/incident/incident.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import type { InputRecord } from "#worker/protocol.ts";
import type { RunState } from "../../../state/run-store.ts";

type OverviewData = NonNullable<AssignsByView["overview"]["data"]>;

export interface Facts extends Pick<OverviewData, "figures" | "offers"> {
  readonly nowUs: number;
  /** Those of the open branch, also if they lie ahead. */
  readonly inputs: readonly InputRecord[];
  readonly leader: string | undefined;
  /** This and the prediction are undefined in Learning together, which serves no requests. */
  readonly clients: PictureClients | undefined;
  readonly lastSecond: TrafficSecond | undefined;
  readonly prediction: AssignsByView["overview"]["prediction"];
  /** The incident of the newest action. */
  readonly incident: Incident | undefined;
  readonly decision: ResponseOf<"decision"> | undefined;
  readonly restart: ResponseOf<"restart"> | undefined;
  /** On any variable, whoever has proposed it. */
  readonly isVoteOpen: boolean;
}

export const TOGETHER = "learning-together";

/** Undefined until the Overview of one of the demo's runs is mounted. */
export function factsOf({ assigns: { run, timeline, overview } }: RunState): Facts | undefined {
  const { data, prediction, requests } = overview ?? {};
  if (run === undefined || data == null) return undefined;
  if (run.scenario !== TOGETHER && !(prediction && requests)) return undefined;
  const { figures, offers, picture, loop, chart } = data;
  const incident = run.incident?.previous ?? run.incident ?? undefined;
  return {
    nowUs: run.nowUs,
    inputs: timeline?.inputs ?? [],
    figures,
    offers,
    leader: picture.nodes[picture.leader ?? -1]?.name,
    clients: requests?.clients,
    lastSecond: chart.traffic?.seconds.at(-1),
    prediction,
    incident,
    decision: incident && findResponse(incident, "decision"),
    restart: incident && findResponse(incident, "restart"),
    isVoteOpen: loop.vote !== null,
  };
}

export function newestInput(inputs: readonly InputRecord[], kind: string): InputRecord | undefined {
  return inputs.findLast(({ action }) => action.kind === kind);
}

/** Whether the controller has changed the batch size since the traffic was last set. */
export function hasControllerMoved({ incident, inputs }: Facts): boolean {
  const sinceUs = inputs.findLast(({ action }) => action.kind.endsWith("_inference_load"))?.atUs ?? 0;
  const moves = incident?.timeline?.marks.filter(({ kind }) => kind === "move") ?? [];
  return (
    moves.some(({ fromUs }) => fromUs >= sinceUs) ||
    (incident && findResponse(incident, "control")) !== undefined
  );
}

/** Whether the overload is over: the capacity exceeds the traffic, and nothing failed in the last second. */
export function isRescued({ lastSecond }: Facts): boolean {
  return lastSecond?.failed === 0 && (lastSecond.capacity ?? 0) > lastSecond.sent;
}
