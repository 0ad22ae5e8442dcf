/** Values that the text of lesson 13 and its measurement share. */

import { SECOND_US } from "../../../../engine/base/index.ts";

export const SILENT_FROM_US = 5 * SECOND_US;
export const SILENT_TO_US = 25 * SECOND_US;
