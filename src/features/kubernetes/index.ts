/** What the command line uses of this feature. */

export { manifestsOf, PLACEHOLDER_IMAGE } from "./manifests.ts";
export { settingsOf } from "./model/settings.ts";
