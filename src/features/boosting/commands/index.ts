/** The subcommands that train a model on a CSV file and apply it to another. */

import type { FeatureCommand } from "../../../host/node/feature-command.ts";
import { predictCommand } from "./predict.ts";
import { trainCommand } from "./train.ts";

export const COMMANDS: readonly FeatureCommand[] = [trainCommand, predictCommand];
