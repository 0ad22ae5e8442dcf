// Records what Kubernetes' real controllers decide for the exported manifests, in the file that the model is tested against.
//
// Usage: node tools/kubernetes/record.mjs, with etcd, kube-apiserver and kube-controller-manager on PATH.
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseAllDocuments } from "yaml";
import { root } from "../project.mjs";
import { REPLACEMENTS, ROLLOUTS, SCALINGS } from "./cases.mjs";
import { until, withControlPlane } from "./control-plane.mjs";

/** @typedef {import("./control-plane.mjs").Api} Api */
/** @typedef {{ namespace: string, text: string, pods: { what: string, state: string }[] }} Case */

const RECORDING = join(root, "src/scenarios/kubernetes/real-controllers.txt");
/** For the controllers' caches to catch up with the API server. */
const SETTLE_MS = 5_000;
const SETS = "/apis/apps/v1/statefulsets";

const exportArgs = [join(root, "tools/cli.mjs"), "manifests", "--set", "nodes=12,stabilizationSeconds=0"];
const exported = parseAllDocuments(execFileSync(process.execPath, exportArgs, { encoding: "utf8" }));
const [statefulSet, autoscaler] = ["StatefulSet", "HorizontalPodAutoscaler"].map((kind) =>
  exported.find((one) => one.get("kind") === kind)?.toJS(),
);

/** @type {(prefix: string, texts: string[]) => Case[]} */
const casesOf = (prefix, texts) =>
  texts.map((text, index) => {
    const parts = text.split(" ").map((pod) => pod.split(":"));
    const pods = parts.map(([what = "", state = "ready"]) => ({ what, state }));
    return { namespace: `${prefix}-${index}`, text, pods };
  });

const rollouts = casesOf("rollout", ROLLOUTS);
const replacements = casesOf("replacement", REPLACEMENTS);
const scalings = casesOf("scaling", SCALINGS);

/** @type {(one: Case) => string} */
const setPath = ({ namespace }) => `/apis/apps/v1/namespaces/${namespace}/statefulsets/mabeam`;
/** @type {(one: Case, ordinal: number) => string} */
const podPath = ({ namespace }, ordinal) => `/api/v1/namespaces/${namespace}/pods/mabeam-${ordinal}`;
/** @type {(api: Api, one: Case, ordinal: number) => Promise<any>} */
const podWhenThere = (api, one, ordinal) =>
  until(podPath(one, ordinal), () => api("GET", podPath(one, ordinal)).catch(() => false));

/** @type {(api: Api) => Promise<void>} */
async function settle(api) {
  await until("the StatefulSet controller", async () =>
    (await api("GET", SETS)).items.every(
      (/** @type {any} */ set) => set.status.observedGeneration === set.metadata.generation,
    ),
  );
  await sleep(SETTLE_MS);
}

/** The sets are arranged under OnDelete, so that the controller does not act on a half-made case. */
async function createSets(/** @type {Api} */ api, /** @type {Case[]} */ cases) {
  for (const one of cases) {
    await api("POST", "/api/v1/namespaces", { metadata: { name: one.namespace } });
    const spec = { ...statefulSet.spec, replicas: one.pods.length, updateStrategy: { type: "OnDelete" } };
    const path = `${setPath(one).replace(/\/mabeam$/, "")}?fieldValidation=Strict`;
    await api("POST", path, { ...statefulSet, spec });
  }
  await settle(api);
}

/** Does a kubelet's work. The finalizer keeps a deleted pod Terminating. */
async function setPodStates(/** @type {Api} */ api, /** @type {Case} */ one) {
  for (const [ordinal, { state }] of one.pods.entries()) {
    const path = podPath(one, ordinal);
    await podWhenThere(api, one, ordinal);
    await api("PATCH", path, { metadata: { finalizers: ["example.com/held"] } });
    const conditions = [{ type: "Ready", status: state === "unready" ? "False" : "True" }];
    if (state !== "pending")
      await api("PATCH", `${path}/status`, { status: { phase: "Running", conditions } });
    if (state === "terminating") await api("DELETE", path);
  }
}

/** @type {(api: Api) => Promise<string[]>} */
async function recordRollouts(api) {
  const cases = [...rollouts, ...replacements];
  await createSets(api, cases);
  const template = { metadata: { annotations: { revision: "new" } } };
  await Promise.all(cases.map((one) => api("PATCH", setPath(one), { spec: { template } })));
  await settle(api);
  for (const one of cases)
    for (const [ordinal, { what }] of one.pods.entries())
      if (what === "new") await api("DELETE", podPath(one, ordinal));
  await Promise.all(cases.map((one) => setPodStates(api, one)));
  await settle(api);
  const { updateStrategy } = statefulSet.spec;
  await Promise.all(cases.map((one) => api("PATCH", setPath(one), { spec: { updateStrategy } })));
  await settle(api);
  const deletions = await Promise.all(rollouts.map((one) => deletionsIn(api, one)));
  return [...deletions, ...(await Promise.all(replacements.map((one) => replacementIn(api, one))))];
}

/** @type {(pod: any) => string} */
const revisionOf = ({ metadata }) => metadata.annotations?.revision ?? "old";

/** @type {(api: Api, one: Case) => Promise<string>} */
async function deletionsIn(api, one) {
  const deleted = [];
  for (const [ordinal, { what, state }] of one.pods.entries()) {
    const pod = await api("GET", podPath(one, ordinal));
    if (revisionOf(pod) !== what) throw new Error(`"${one.text}" was not arranged as it says`);
    if (pod.metadata.deletionTimestamp !== undefined && state !== "terminating") deleted.push(ordinal);
  }
  return deleted.join(",") || "none";
}

/** @type {(api: Api, one: Case) => Promise<string>} */
async function replacementIn(api, one) {
  await api("PATCH", podPath(one, 0), { metadata: { finalizers: null } });
  await api("DELETE", podPath(one, 0));
  return revisionOf(await podWhenThere(api, one, 0));
}

/** @type {import("node:http").RequestListener} */
function onMetricsRequest({ url = "" }, response) {
  const apiVersion = "custom.metrics.k8s.io/v1beta2";
  const one = scalings.find(({ namespace }) => url.includes(`/namespaces/${namespace}/`));
  const items = one?.pods
    .map(({ what }, ordinal) => ({
      describedObject: { kind: "Pod", apiVersion: "v1", namespace: one.namespace, name: `mabeam-${ordinal}` },
      metric: autoscaler.spec.metrics[0].pods.metric,
      timestamp: new Date().toISOString(),
      value: what,
    }))
    .filter(({ value }) => value !== "none");
  const resources = [
    { name: "pods/*", singularName: "", namespaced: true, kind: "MetricValueList", verbs: ["get"] },
  ];
  const isList = url.startsWith(`/apis/${apiVersion}`);
  const discovery = { kind: "APIResourceList", apiVersion: "v1", groupVersion: apiVersion, resources };
  response.writeHead(isList ? 200 : 404, { "content-type": "application/json" });
  response.end(JSON.stringify(items ? { kind: "MetricValueList", apiVersion, items } : discovery));
}

/** Each autoscaler's first decision; the next follows 15 s later. */
async function recordScalings(/** @type {Api} */ api) {
  await createSets(api, scalings);
  await Promise.all(scalings.map((one) => setPodStates(api, one)));
  await settle(api);
  return Promise.all(
    scalings.map(async (one) => {
      const path = `/apis/autoscaling/v2/namespaces/${one.namespace}/horizontalpodautoscalers`;
      await api("POST", `${path}?fieldValidation=Strict`, autoscaler);
      await until(path, async () => (await api("GET", `${path}/mabeam`)).status?.conditions);
      return (await api("GET", setPath(one))).spec.replicas;
    }),
  );
}

/** @type {(isOn: boolean) => Parameters<typeof withControlPlane>[0]} */
const gate = (isOn) => ({ featureGates: `MaxUnavailableStatefulSet=${isOn}`, onMetricsRequest });

const [version, replicas, off] = await withControlPlane(gate(false), async (api) => [
  (await api("GET", "/version")).gitVersion,
  await recordScalings(api),
  await recordRollouts(api),
]);
const on = await withControlPlane(gate(true), recordRollouts);
const updates = [...rollouts, ...replacements].map(
  ({ namespace, text }, i) => `${namespace.split("-")[0]} | ${text} | ${off[i]} | ${on[i]}`,
);
const lines = [
  `# Decisions of kube-controller-manager ${version}, written by tools/kubernetes/record.mjs. cases.mjs explains the pods.`,
  "# rollout | pods | ordinals deleted without the feature gate MaxUnavailableStatefulSet | with it",
  "# replacement | pods | revision of the first pod's replacement without the gate | with it",
  "# scaling | pods | replicas",
  ...updates,
  ...scalings.map(({ text }, i) => `scaling | ${text} | ${replicas[i]}`),
];
writeFileSync(RECORDING, `${lines.join("\n")}\n`);
