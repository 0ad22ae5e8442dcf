/** The five steps of the page, and which of them a link opens. */

/** The values of the view's parameter `step`, in order. */
export const STEP_IDS = ["registry", "supervision", "calls", "failover", "scorecard"] as const;

export type StepId = (typeof STEP_IDS)[number];

const FIRST_STEPS = {
  roadmap: "registry",
  registry: "registry",
  tests: "supervision",
  bottlenecks: "calls",
} as const satisfies Record<string, StepId>;

export type RoadmapPageId = keyof typeof FIRST_STEPS;

export function findStep(page: RoadmapPageId, params: Readonly<Record<string, unknown>>): StepId {
  return STEP_IDS.find((id) => id === params["step"]) ?? FIRST_STEPS[page];
}

/** Released links name one of six slides in `slide`. The first two were about unsupervised processes and the registry. */
export function findStepOfSlide(slide: string): StepId {
  const number = Math.min(6, Math.max(1, Math.round(Number(slide)) || 1));
  return number === 1 ? "supervision" : (STEP_IDS[number - 2] as StepId);
}
