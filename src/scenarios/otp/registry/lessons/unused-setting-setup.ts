/** Values that the text of lesson 2 and its measurement share. */

import { SECOND_US } from "../../../../engine/base/index.ts";

export const SWITCH_US = 5 * SECOND_US;
