/** Seeded bugs of the tuning loop. Most plans begin in the healed cluster, where a trial can run to its end. */

import type { SeededBug } from "../../analysis/seeded-bug.ts";

const SMALL = { edition: 2, nodes: 3, trialEveryTasks: 0 } as const;
const RUIN = "at 10 s: force learning_rate = 1 together with momentum = 0.99";

function colluding(agents: number, atS: number): readonly string[] {
  return Array.from({ length: agents }, (_, index) => `at ${atS} s: make agent_0${index + 1} colluding`);
}

export const TUNING_SEEDED_BUGS: readonly SeededBug[] = [
  {
id: "tuning_lease_never_expires", component: "tuning server", description: "A trial's lease has no end.", invariant: "Trial lease", checker: "tuning_lease_ends", scenario: "platform", parameters: { ...SMALL, deadlineMs: 10_000 }, plan: ["at 10 s: propose agents.task_interval_ms = 900", "at 11.5 s: split into n1 | n2 | n3 for 5 s"],},
  {
id: "tuning_trial_on_all_nodes", component: "tuning coordinator", description: "A candidate runs on all nodes but one.", invariant: "Trial on a minority", checker: "tuning_trial_on_minority", scenario: "platform", parameters: { ...SMALL, deadlineMs: 10_000 }, plan: ["at 10 s: propose agents.task_interval_ms = 900"],},
  {
id: "tuning_never_stops_early", component: "tuning loop", description: "A live trial always takes all its rounds.", invariant: "Early stop", checker: "tuning_stops_harm_early", scenario: "platform", parameters: { ...SMALL, deadlineMs: 10_000, taskEveryMs: 250, examplesPerTask: 64 }, plan: ["at 13 s: propose agents.task_interval_ms = 8000", "at 15 s: heal every link"],},
  {
id: "tuning_ignores_off", component: "agent", description: "Agents search although tuning is off.", invariant: "Tuning off", checker: "tuning_off_is_quiet", scenario: "platform", parameters: { ...SMALL, trialEveryTasks: 2, tuning: "off" },},
  {
id: "tuning_believes_liars", component: "tuning loop", description: "All reports are averaged as they come.", invariant: "Lying minority", checker: "tuning_liars_cannot_swing", scenario: "platform", parameters: { ...SMALL, nodes: 4 }, plan: ["at 10 s: make agent_01 colluding", "at 10 s: propose learning_rate = 0.00001"],},
  {
id: "tuning_trims_harm", component: "tuning loop", description: "Harm counts only if most agents report it.", invariant: "Harmed minority", checker: "tuning_harm_counts", scenario: "platform", parameters: { ...SMALL, nodes: 4, learningRate: 0.1 }, plan: [...colluding(2, 10), RUIN, "at 14 s: heal every link"],},
  {
id: "tuning_accepts_stale_evidence", component: "tuning loop", description: "A proposal stays open when a variable that it was measured under changes.", invariant: "Current evidence", checker: "tuning_evidence_is_current", scenario: "platform", parameters: { ...SMALL, deadlineMs: 3_000 }, plan: [...colluding(3, 10), "at 10 s: propose learning_rate = 0.023", "at 10 s: propose momentum = 0.61"],},
  {
id: "tuning_keeps_old_evidence", component: "tuning loop", description: "Observations are kept when conditions change.", invariant: "Current evidence", checker: "tuning_drops_old_evidence", scenario: "platform", parameters: { ...SMALL, with: "serving", warmUpTasks: 1 },},
  {
id: "tuning_skips_probation", component: "tuning loop", description: "A change settles as soon as all agents have it.", invariant: "Probation", checker: "tuning_change_is_watched", scenario: "platform", parameters: SMALL, plan: ["at 1.5 s: force learning_rate = 0.023"],},
  {
id: "tuning_blames_without_control", component: "tuning loop", description: "A live change is rolled back whenever the nodes do worse than before it.", invariant: "Probation", checker: "tuning_rollback_has_control", scenario: "platform", parameters: { ...SMALL, taskEveryMs: 250, examplesPerTask: 64 }, plan: ["at 12 s: force agents.replicate_every_tasks = 4", ...[1, 2, 3].map((agent) => `at 12.5 s: suspend agent_0${agent}`)],},
  {
id: "tuning_keeps_ruined_model", component: "agent", description: "A rollback restores the value, but not the model.", invariant: "Last good model", checker: "tuning_restores_model", scenario: "platform", parameters: SMALL, plan: ["at 10 s: force learning_rate = 0.023", "at 12 s: roll back learning_rate"],},
  {
id: "tuning_forgets_harm", component: "tuning loop", description: "Agents propose a value again that was rolled back.", invariant: "Known harm", checker: "tuning_avoids_known_harm", scenario: "platform", parameters: { ...SMALL, trialEveryTasks: 1, taskEveryMs: 500, examplesPerTask: 64, learningRate: 0.001 }, plan: ["at 1 s: freeze momentum", "at 1 s: freeze batch_size", "at 9 s: freeze momentum", "at 9 s: freeze batch_size", "at 12 s: roll back learning_rate"],},
];
