/** What observers know of a user's own system on the platform. The scenario supplies the code, so that other runs do not load it. */

import type { Node, Process } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import type { Offers } from "../cluster/offers.ts";
import type { ClusterPictureData } from "../cluster/picture-data.ts";
import type { OutageWindow } from "../faults/fault.ts";
import type { Incident } from "../incident/incident.ts";
import type { Run } from "../run/run.ts";
import type { ApplicationPictureData, ApplicationStates } from "./states.ts";

export interface OwnSystem {
  /** Whether the run is about it, and not about the agents' model beside it. */
  readonly isSubject: (nodes: readonly Node[]) => boolean;
  /** Turns the platform's fault buttons on the user's system. */
  readonly aimOffers: (run: Run, picture: ClusterPictureData, offers: Offers) => Offers;
  /** Its living processes on a node. */
  readonly listProcesses: (node: Node) => readonly Process[];
  /** Present if it is an Elixir application. */
  readonly application?: {
    /** Its processes now, to be kept. */
    readonly sample: (world: World) => ApplicationStates;
    /** Adds the states that have changed since the incident's first action. */
    readonly addStates: (run: Run, incident: Incident) => Incident;
    /** Undefined until it has started. */
    readonly readPicture: (run: Run) => ApplicationPictureData | undefined;
  };
}

/** What the picture of an application draws where no platform runs. */
export interface PlainApplication {
  readonly application: ApplicationPictureData;
  readonly cluster: ClusterPictureData;
  readonly faults: OutageWindow;
}
