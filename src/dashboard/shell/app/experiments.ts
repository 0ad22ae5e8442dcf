/** Connects the experiment actions to the worker client and the stores. Loaded on first use. */

import type { Client } from "#worker/client.ts";
import { loadExperiments } from "#worker/load-experiments.ts";
import { createExperimentActions } from "../../state/experiment-actions.ts";
import { type ExperimentActions, experimentStore } from "../../state/experiment-store.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { keepExperiments } from "../../tools/measure/saved-experiments.ts";

export function startExperiments(client: Client): ExperimentActions {
  const store = experimentStore;
  const verbs = createExperimentActions({ store, client, runStore, uiStore, load: loadExperiments });
  store.setState({ verbs });
  keepExperiments(store);
  return verbs;
}
