/** Reads the policy and the audit log into what the Security page shows. */

import type { Sample } from "#analysis/run/samples.ts";
import type { AuditEntry } from "#foundation/security/audit/index.ts";
import { featureSample, type PlatformSample, readMetric } from "#mabeam/platform/index.ts";
import { openStepsIn } from "#mabeam/rounds/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { manifest } from "../manifest.ts";
import type { Role } from "../model/names.ts";
import { principalsOf, readSecured, roleOf, type SecuredState } from "../model/state.ts";
import { readSecurity, type SecurityReading, type SecuritySample } from "../readings.ts";

export interface SecurityData extends SecurityReading {
  readonly scores: Scores;
  /** The numbers of the proposals that were rolled back for the harm that they did, and not by hand. */
  readonly harmful: readonly number[];
  readonly isRegression: boolean;
  readonly values: Readonly<Record<string, string>>;
  readonly agents: readonly string[];
  /** A feature of the run sends updates in rounds. */
  readonly hasRounds: boolean;
  readonly principals: readonly { readonly name: string; readonly role: Role | null }[];
  readonly audit: readonly AuditEntry[];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly security: { readonly data: SecurityData | null };
  }
}

function harmfulIn({ variables, proposals }: SecuredState): readonly number[] {
  const undone = Object.values(variables).flatMap(({ history }) =>
    history.flatMap(({ proposal, rollback }) => (rollback?.reason === "guard" ? proposal : [])),
  );
  return proposals.flatMap(({ id, number }) => (undone.includes(id) ? number : []));
}

export function createSecurityView(): LiveView<"security"> {
  let [shownState, data]: [SecuredState | undefined, SecurityData | null] = [undefined, null];
  let shownSample: Sample | undefined;
  return {
    name: "security",
    render({ world: { nodes }, samples }) {
      const state = readSecured(nodes);
      const isKnown =
        samples.at(-1) === shownSample &&
        state?.security === shownState?.security &&
        state?.audit === shownState?.audit &&
        state?.proposals === shownState?.proposals &&
        state?.variables === shownState?.variables;
      if (isKnown) return { data };
      const reading = readSecurity(nodes);
      shownState = state;
      shownSample = samples.at(-1);
      data =
        state === undefined || reading === null
          ? null
          : {
              ...reading,
              scores: readScores(samples),
              harmful: harmfulIn(state),
              isRegression: readMetric(nodes) === "r2",
              values: Object.fromEntries(
                Object.entries(state.variables).map(([name, { value }]) => [name, String(value)]),
              ),
              agents: state.roster.map(({ agent }) => agent),
              hasRounds: openStepsIn(state).length > 0,
              principals: principalsOf(state).map((name) => ({ name, role: roleOf(state, name) })),
              audit: state.audit,
            };
      return { data };
    },
  };
}

export interface Scores {
  readonly agents: number | null;
  /** Their control models keep the initial settings, so no vote reaches them. */
  readonly control: number | null;
  /** The agents' score in the last sample before the forgery took effect. */
  readonly beforeForgery: number | null;
}

/** The agents' accuracy now, and before the latest forgery that succeeded. */
function readScores(samples: readonly Sample[]): Scores {
  const forgedIn = (sample: Sample | undefined): number =>
    (sample &&
      featureSample<SecuritySample | undefined>(sample.custom, manifest.platformFeature.id)?.lastForged) ??
    0;
  const meanOf = (sample: Sample | undefined, name: "accuracy" | "baseline"): number | null =>
    (sample && (sample.custom as PlatformSample)[name]?.mean) ?? null;
  const latest = Math.max(0, ...samples.map(forgedIn));
  const before = latest === 0 ? undefined : samples[samples.findIndex((one) => forgedIn(one) === latest) - 1];
  return {
    agents: meanOf(samples.at(-1), "accuracy"),
    control: meanOf(samples.at(-1), "baseline"),
    beforeForgery: meanOf(before, "accuracy"),
  };
}
