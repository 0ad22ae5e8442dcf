/** The subcommands that train a model on a CSV file and apply it to another. */

import type { Subcommand } from "../../../host/node/subcommand.ts";
import { predictCommand } from "./predict.ts";
import { trainCommand } from "./train.ts";

export const COMMANDS: readonly Subcommand[] = [trainCommand, predictCommand];
