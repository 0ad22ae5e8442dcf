/**
 * What Optuna reaches on the objectives, and how long it takes: the figures our samplers are held to.
 *
 * Source: own measurements of Optuna 5.0.0-rc1 (`tpe`: TPESampler with its defaults, `group=True` on cond9) and 4.9.0 (`cmaes`:
 * CmaEsSampler with cmaes 0.13.1; `gp`: GPSampler, after 100 trials only), in-memory storage, seeds 0 to 19, one thread of an
 * ordinary server. Optuna and cmaes are under the MIT licence; nothing of their code is here.
 */

/** Regret over the seeds: the median and the 75th percentile. */
export type Reached = readonly [median: number, upperQuartile: number];

export interface OptunaFigures {
  /** By objective, after 100 trials, and after 300 where that was measured. */
  readonly regret: Readonly<Record<string, { readonly 100: Reached; readonly 300?: Reached }>>;
  /** Processor time to ask and tell, at trial 100 and at trial 1,000. */
  readonly costMs: Readonly<Record<string, Readonly<Record<100 | 1_000, number>>>>;
}

export const OPTUNA: Readonly<Record<string, OptunaFigures>> = {
  // For each objective, the sampler of Optuna with the lowest median.
  auto: {
    regret: {
      sphere5: { 100: [0.0008068, 0.001161] },
      rosenbrock5: { 100: [89.93, 187.0] },
      rastrigin5: { 100: [23.5, 26.75] },
      ackley10: { 100: [12.85, 15.55] },
      branin2: { 100: [2.15e-5, 7.11e-5] },
      hartmann6: { 100: [0.000136, 0.0007521] },
      levy8: { 100: [1.92, 2.352] },
      mixed7: { 100: [2.468e-5, 9.493e-5] },
      cond9: { 100: [0.03757, 0.12] },
      hartmann6_noisy: { 100: [0.3411, 0.539] },
      mixed7_noisy: { 100: [0.02236, 0.03671] },
      sphere5_centred: { 100: [0.1287, 0.2471] },
      ackley10_centred: { 100: [10.75, 11.24] },
    },
    costMs: {},
  },
  tpe: {
    regret: {
      sphere5: { 100: [0.2348, 0.3136], 300: [0.03196, 0.04137] },
      rosenbrock5: { 100: [89.93, 187.0], 300: [10.31, 20.01] },
      rastrigin5: { 100: [23.76, 29.52], 300: [13.1, 19.57] },
      ackley10: { 100: [12.85, 15.55], 300: [6.028, 6.753] },
      branin2: { 100: [0.01884, 0.03011], 300: [0.0009386, 0.002082] },
      hartmann6: { 100: [0.09433, 0.1762], 300: [0.01731, 0.03193] },
      levy8: { 100: [4.339, 8.465], 300: [1.053, 3.932] },
      mixed7: { 100: [0.07578, 0.1517], 300: [0.002382, 0.03612] },
      cond9: { 100: [0.12, 0.12], 300: [0.12, 0.12] },
      hartmann6_noisy: { 100: [0.3832, 0.4971], 300: [0.2255, 0.279] },
      mixed7_noisy: { 100: [0.1014, 0.1921], 300: [0.05414, 0.0849] },
      sphere5_centred: { 100: [0.2633, 0.3867], 300: [0.03122, 0.03995] },
      ackley10_centred: { 100: [14.09, 15.75], 300: [6.309, 7.32] },
    },
    costMs: {
      sphere5: { 100: 2.558, 1000: 11.074 },
      ackley10: { 100: 3.828, 1000: 16.598 },
      mixed7: { 100: 5.946, 1000: 14.25 },
    },
  },
  cmaes: {
    regret: {
      sphere5: { 100: [0.541, 0.8655], 300: [0.001125, 0.002381] },
      rosenbrock5: { 100: [93.01, 165.9], 300: [4.269, 4.727] },
      rastrigin5: { 100: [26.56, 30.76], 300: [18.31, 21.86] },
      ackley10: { 100: [13.81, 14.74], 300: [5.752, 6.579] },
      branin2: { 100: [0.01345, 0.06793], 300: [4.093e-9, 1.135e-8] },
      hartmann6: { 100: [0.2749, 0.3629], 300: [0.004443, 0.00902] },
      levy8: { 100: [1.92, 2.352], 300: [0.1769, 0.2482] },
      mixed7: { 100: [0.1242, 0.2092], 300: [0.05695, 0.07233] },
      cond9: { 100: [0.08104, 0.1207], 300: [0.0319, 0.08073] },
      hartmann6_noisy: { 100: [0.442, 0.5887], 300: [0.1662, 0.2042] },
      mixed7_noisy: { 100: [0.1501, 0.2224], 300: [0.1064, 0.1267] },
      sphere5_centred: { 100: [0.1287, 0.2471], 300: [0.0002847, 0.0006704] },
      ackley10_centred: { 100: [10.75, 11.24], 300: [4.066, 4.608] },
    },
    costMs: {
      sphere5: { 100: 0.544, 1000: 0.814 },
      ackley10: { 100: 0.618, 1000: 0.87 },
      mixed7: { 100: 0.796, 1000: 1.067 },
    },
  },
  gp: {
    regret: {
      sphere5: { 100: [0.0008068, 0.001161] },
      rosenbrock5: { 100: [134.4, 223.9] },
      rastrigin5: { 100: [23.5, 26.75] },
      ackley10: { 100: [16.55, 18.63] },
      branin2: { 100: [2.15e-5, 7.11e-5] },
      hartmann6: { 100: [0.000136, 0.0007521] },
      levy8: { 100: [2.098, 2.464] },
      mixed7: { 100: [2.468e-5, 9.493e-5] },
      cond9: { 100: [0.1224, 0.1288] },
      hartmann6_noisy: { 100: [0.3411, 0.539] },
      mixed7_noisy: { 100: [0.02236, 0.03671] },
    },
    costMs: {
      sphere5: { 100: 57.275, 1000: 4877.478 },
      ackley10: { 100: 57.058, 1000: 3594.545 },
      mixed7: { 100: 155.451, 1000: 6684.573 },
    },
  },
};
