// The model's controllers against the decisions of kube-controller-manager 1.34.3 for the exported StatefulSet and autoscaler.
// To record `real-controllers.txt` again, which takes some minutes and starts servers on loopback only:
//
//   micromamba create -n kubernetes -c conda-forge kubernetes-server=1.34.3 etcd
//   micromamba run -n kubernetes node tools/kubernetes/record.mjs
//
// There is no kubelet: the script sets the pods' status and serves their metric. Probes, restarts, evictions and the
// stabilization window follow Kubernetes' documentation, and are not recorded.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { autoscale } from "./model/autoscaler.ts";
import { initialCluster, newPod } from "./model/cluster.ts";
import { settingsOf } from "./model/settings.ts";
import { rollUpdate, scale } from "./model/stateful-set.ts";

const ROWS = readFileSync(new URL("real-controllers.txt", import.meta.url), "utf8")
  .split("\n")
  .map((line) => line.split(" | "));
const { parameters } = optionsFor("kubernetes", 1, { nodes: 12, stabilizationSeconds: 0 });
const ctx = { now: () => 1, emit: () => undefined, hasDefect: () => false };

function clusterOf(text: string, maxUnavailableStatefulSet = false) {
  const pods = text.split(" ").map((pod, ordinal) => {
    const [what, state] = pod.split(":");
    const created = newPod(ordinal, what === "old" ? 1 : 2, "caught_up");
    if (state === "pending") return created;
    return {
      ...created,
      container: { incarnation: 1, startedUs: 0 },
      status: { isReady: state !== "unready", tasksPerSecond: what === "none" ? null : Number(what) },
      deletion: state === "terminating" ? { cause: "eviction" } : null,
    };
  });
  const settings = settingsOf({ ...parameters, maxUnavailableStatefulSet });
  return { ...initialCluster(settings), pods, replicas: pods.length, revision: 2, rolloutSinceUs: 0 };
}

function deletedIn(cluster): string {
  const deleted = rollUpdate(ctx, cluster).pods.filter(({ deletion }) => deletion?.cause === "update");
  return deleted.map(({ ordinal }) => ordinal).join() || "none";
}

function replacementIn(cluster): string {
  return scale(ctx, { ...cluster, pods: cluster.pods.slice(1) }).pods[0].revision === 1 ? "old" : "new";
}

const withoutAndWithGate = (decide) => (pods: string) =>
  [false, true].map((gate) => decide(clusterOf(pods, gate)));

test.each([
  ["rollout", 116, withoutAndWithGate(deletedIn)],
  ["replacement", 2, withoutAndWithGate(replacementIn)],
  ["scaling", 30, (pods: string) => [String(autoscale(ctx, clusterOf(pods)).replicas)]],
])("the model takes the recorded decision in each %s", (kind, count, decide) => {
  const recorded = ROWS.filter(([first]) => first === kind);
  expect(recorded).toHaveLength(count);
  expect(recorded.map(([, pods]) => [kind, pods, ...decide(pods)].join(" | "))).toEqual(
    recorded.map((row) => row.join(" | ")),
  );
});
