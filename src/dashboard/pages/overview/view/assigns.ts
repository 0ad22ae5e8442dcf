/** The assigns of the Overview. Accuracies are from 0 to 1, except in charts, where they are percent. */

import type { ApplicationPictureData } from "#analysis/application/states.ts";
import type { ClusterPictureData, PictureRequests } from "#analysis/cluster/picture-data.ts";
import type { Change } from "#analysis/incident/incident.ts";
import type { QuorumStatus } from "#foundation/consensus/index.ts";
import type { OverviewAdditions } from "#worker/assigns/overview.ts";
import type { HealthFigure, PageAssigns, Predictions } from "../../shared/view/assigns.ts";
import type { Offers } from "../../shared/view/offers.ts";
import type { SearchReading } from "../../shared/view/search-reading.ts";
import type { Challenge } from "./challenge/rules.ts";
import type { OverviewChart } from "./overview-chart.ts";
import type { TuningData } from "./tuning-data.ts";
import type { VariableTrack } from "./variable-track.ts";

export interface OverviewAssigns extends PageAssigns<OverviewData>, OverviewAdditions {
  /** Added by a feature that serves requests. */
  readonly requests?: PictureRequests;
  /** Only for the figure of the search. */
  readonly tuning: SearchReading | null;
}

export interface OverviewData {
  /** Null unless the run is about a user's service. `teamSize` is present if the agents are the user's own. */
  readonly service: {
    /** Of an Elixir application with a tree. */
    readonly name?: string;
    readonly isTuned: boolean;
    readonly warnings: readonly string[];
    readonly teamSize?: number;
  } | null;
  /** Present once a user's Elixir application has started. */
  readonly application?: ApplicationPictureData;
  /** Null where the run does not offer "Tune it yourself". */
  readonly challenge: Challenge | null;
  readonly figures: Figures;
  /** The values of the trial during which clients are harmed, or just were. */
  readonly harmfulTrial?: readonly Change[];
  readonly chart: OverviewChart;
  /** Null until the variables are declared. */
  readonly variable: VariableTrack | null;
  /** Null while all flags of the roadmap are on. */
  readonly debt: { readonly stage: number; readonly flagsOff: number } | null;
  readonly picture: ClusterPictureData;
  readonly offers: Offers;
  readonly loop: TuningData;
  readonly predictions: Predictions | null;
}

export interface Figures {
  readonly health: HealthFigure;
  readonly accuracy: number | null;
  readonly running: number;
  readonly agents: number;
  /** Stale copies of agents. */
  readonly stale: number;
  /** Null while no Raft server is running. */
  readonly quorum: QuorumStatus | null;
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly overview: OverviewAssigns;
  }
}
