/** What a pooled verdict owes to the measurements of the honest agents, and how long evidence holds. */

import { sumBy } from "#beam/numeric/index.ts";
import { agentsUp, type Proposal, variableOf } from "../../../variables/index.ts";
import { isVoid } from "../../log/index.ts";
import {
  type AgentEvidence,
  isProbation,
  liarsTolerated,
  studyOf,
  type Trial,
  TUNING,
} from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { changedProposals, changedTrials, type Step, stepChecker } from "./observers.ts";

function honestIn({ agents }: Trial): readonly AgentEvidence[] {
  return agents.filter(({ isForged }) => isForged === undefined);
}

/** The verdicts that this step has reached on agents' reports. */
function verdictsIn(step: Step): readonly Trial[] {
  const isNews = ({ number }: Trial): boolean =>
    step.before[TUNING].trials.some((one) => one.number === number && one.verdict === null);
  return changedTrials(step).filter((one) => one.verdict !== null && one.agents.length > 0 && isNews(one));
}

function hasFewLiars(trial: Trial, { before, after }: Step): boolean {
  const team = Math.min(trial.agents.length, agentsUp(before).length, agentsUp(after).length);
  return trial.agents.length - honestIn(trial).length <= liarsTolerated(team);
}

export const liarsCannotSwing = stepChecker<Trial>(
  {
    id: "tuning_liars_cannot_swing",
    title:
      "While fewer than a third of the agents lie, a verdict has the support of an honest agent's measurements.",
  },
  {
    subjects: (step) =>
      verdictsIn(step).filter((one) => honestIn(one).length < one.agents.length && hasFewLiars(one, step)),
    problemWith(trial) {
      const { verdict } = trial;
      const isUnsupported =
        verdict === "better"
          ? honestIn(trial).every(({ gains }) => gains.mean <= 0)
          : (verdict === "worse" || verdict === "harmful") &&
            honestIn(trial).every(({ gains, latest }) => Math.min(gains.mean, latest) >= 0);
      return isUnsupported
        ? `${changeText(trial)} counts as ${verdict}, although no honest agent has measured that`
        : undefined;
    },
  },
);

/** Points of accuracy or R² that no training loses by chance. */
const COLLAPSE = 0.2;

export const harmCounts = stepChecker<Trial>(
  {
    id: "tuning_harm_counts",
    title: "Harm that honest agents have measured is not trimmed away, also if they are a minority.",
  },
  {
    subjects: (step) =>
      verdictsIn(step).filter(({ verdict }) => verdict === "better" || verdict === "harmless"),
    problemWith(trial, step) {
      const honest = honestIn(trial);
      const said = `${changeText(trial)} counts as ${trial.verdict}, although`;
      if (trial.source === "training") {
        const ruined = honest.filter(({ latest }) => latest < -COLLAPSE).length;
        const team = Math.max(agentsUp(step.before).length, agentsUp(step.after).length);
        return isProbation(trial) && ruined > liarsTolerated(team)
          ? `${said} it has ruined the models of ${ruined} of ${team} agents`
          : undefined;
      }
      // With a liar among them, the coordinator cannot know which reports to add up.
      const isKnown = honest.length === trial.agents.length && trial.verdict === "better";
      return isKnown && sumBy(honest, ({ gains }) => gains.mean) < 0
        ? `${said} the agents together have measured a loss`
        : undefined;
    },
  },
);

export const evidenceIsCurrent = stepChecker<Proposal>(
  {
    id: "tuning_evidence_is_current",
    title: "No change takes effect on measurements that were taken under a value which has changed since.",
  },
  {
    subjects: (step) =>
      changedProposals(step).filter(({ state, electorate }) => state === "active" && electorate.length > 0),
    problemWith({ id, number, transitions }, { after }) {
      const activeIndex = transitions.at(-1)?.index ?? 0;
      const trial = after[TUNING].trials.findLast(
        (one) => one.proposal === id && !isProbation(one) && !isVoid(one),
      );
      const [passed] =
        Object.entries(trial?.basis ?? {}).find(([name, version]) =>
          variableOf(after, name)?.history.some((one) => one.version > version && one.index < activeIndex),
        ) ?? [];
      return passed && `proposal ${number} took effect, although ${passed} had changed since it was measured`;
    },
  },
);

export const oldEvidenceIsDropped = stepChecker<string>(
  {
    id: "tuning_drops_old_evidence",
    title: "No observation outlasts a change of the conditions that it was made under.",
  },
  {
    subjects: ({ before, after }) =>
      before[TUNING].studies === after[TUNING].studies
        ? []
        : Object.keys(after[TUNING].studies).filter(
            (id) => studyOf(after[TUNING], id).epoch > studyOf(before[TUNING], id).epoch,
          ),
    problemWith(id, { before, after }) {
      const old = studyOf(before[TUNING], id).observations;
      const kept = studyOf(after[TUNING], id).observations.filter((one) => old.includes(one)).length;
      return kept === 0
        ? undefined
        : `the conditions of ${id} have changed, and ${kept} old observations still count`;
    },
  },
);
