/** The Kubernetes manifests for the command line, which reaches features only through the catalog. */

export { manifestsOf, PLACEHOLDER_IMAGE, settingsOf } from "../features/kubernetes/index.ts";
