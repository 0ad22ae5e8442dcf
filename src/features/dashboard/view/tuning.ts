/** What the overview's variables card shows. */

import { withAuthor } from "../../../analysis/run/proposers.ts";
import type { Run } from "../../../analysis/run/run.ts";
import type { Node } from "../../../engine/kernel/index.ts";
import { textParam, type ViewParams } from "../../../host/live-view.ts";
import {
  type Forecast,
  forecastProposal,
  type ProposalReading,
  proposerName,
  readProposableSettings,
  readProposals,
  readTeam,
  readVariableValues,
  type VariableReading,
} from "../../../platform/cluster/index.ts";
import { readQuorumStatus } from "../../../platform/foundation/consensus/index.ts";

export interface Tuning {
  /** Those that the form offers: the features' variables, the network's, the live ones and the settings. */
  readonly variables: readonly VariableReading[];
  /** The card's subject. Where agents tune a feature's own variable, the network's are left out. */
  readonly subject: readonly string[];
  readonly proposal: ProposalReading | null;
  readonly quorum: "committing" | "electing" | "lost";
  /** The answer to the parameter `suggest`; `forecast` is null where the agents can measure no other value. */
  readonly suggestion: { readonly request: string; readonly forecast: Forecast | null } | null;
}

export const NETWORK_VARIABLES = ["learning_rate", "momentum", "batch_size", "optimiser", "hidden_units"];

/** So long the agents' own proposals do not push the user's away. */
const USERS_SHOWN_US = 15_000_000;
const PROPOSALS_SEARCHED = 10;

/**
 * Parameter `suggest`: `COUNT` or `COUNT VARIABLE`. A forecast is costly, so it is made once for each
 * value of it, and again when the agents have changed a variable meanwhile.
 */
export function createTuningReading(): (run: Run, params: ViewParams) => Tuning {
  let suggestion: Tuning["suggestion"] = null;
  let forecastVersions = "";
  return (run, params) => {
    const { world } = run;
    const { nodes, nowUs, scenario } = world;
    const values = readVariableValues(nodes);
    const own = scenario.features?.flatMap(({ variables = [] }) => variables.map(({ name }) => name)) ?? [];
    const names = [...new Set([...own, ...NETWORK_VARIABLES])].filter(
      (name) => own.includes(name) || values.some((one) => one.name === name),
    );
    const live = values.filter(({ name, isLive }) => isLive && !own.includes(name));
    const hasOwn = values.some(({ name, spec }) => spec.metric !== undefined && own.includes(name));
    // A setting that a user has proposed is a variable too, named by its path, but no agent searches it.
    const searched = live.flatMap(({ name }) => (name.includes(".") ? [] : name));
    const subject = [...(hasOwn ? own : names), ...searched];
    const request = textParam(params, "suggest");
    const versions = values.flatMap(({ name, version }) => (subject.includes(name) ? version : [])).join();
    if (request === "") suggestion = null;
    else if (suggestion?.request !== request || versions !== forecastVersions) {
      forecastVersions = versions;
      const [, variable] = request.split(" ");
      suggestion = {
        request,
        forecast: forecastOrNull(nodes, variable === undefined ? subject : [variable]),
      };
    }
    const proposal = shownProposal(nodes, nowUs, subject);
    return {
      variables: [
        ...names.flatMap((wanted) => values.filter(({ name }) => name === wanted)),
        ...live,
        ...readProposableSettings(nodes),
      ],
      subject,
      proposal: proposal && withAuthor(run, proposal),
      quorum: readQuorumStatus(world)?.state ?? "electing",
      suggestion,
    };
  };
}

/** A user's `measure` may throw for a value that no agent has tried. A vote on that value would report it. */
function forecastOrNull(nodes: readonly Node[], names: readonly string[]): Forecast | null {
  try {
    return forecastProposal(nodes, names) ?? null;
  } catch {
    return null;
  }
}

/** The user's while it is recent, and otherwise the newest vote on the subject. */
function shownProposal(
  nodes: readonly Node[],
  nowUs: number,
  subject: readonly string[],
): ProposalReading | null {
  const newestFirst = readTeam(nodes).proposals.toReversed();
  const readAt = (index: number) => (index < 0 ? undefined : readProposals(nodes, index + 1)[index]);
  const own = readAt(
    newestFirst.slice(0, PROPOSALS_SEARCHED).findIndex(({ proposer }) => proposerName(proposer) === "user"),
  );
  if (own !== undefined && nowUs - (own.decidedUs ?? nowUs) < USERS_SHOWN_US) return own;
  return (
    readAt(
      newestFirst.findIndex(({ changes }) => changes.some(({ variable }) => subject.includes(variable))),
    ) ?? null
  );
}
