/** The platform's alert rules for the command line, which reaches features only through the catalog. */

export { PROMETHEUS_RULES } from "../platform/cluster/index.ts";
