/** A team of agents searches for the best value of one variable. */

export { NOTEBOOK, type Notebook, notebookModule, notebookName, readNotebook } from "./notebook.ts";
export { lossAt } from "./objective.ts";
export { SEARCHER, searcherModule } from "./searcher.ts";
export { nextPoint, STRATEGIES, type StrategyName, type Trial } from "./strategies.ts";
