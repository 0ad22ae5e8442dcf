/** What other modules may use of learning. */

export type { ClusterParameters } from "./scenarios/cluster.ts";
export { CLUSTER_NODES, clusterBoot, clusterCode, variableSpecs } from "./scenarios/cluster.ts";
export { learningCluster } from "./scenarios/learning-cluster.ts";
export { guardFor, MOMENTUM } from "./scenarios/variable-rollback.ts";
