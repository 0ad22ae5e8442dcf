/** Entry point of the network checkers. */

import type { Checker } from "../checker.ts";
import { connectionsAgree } from "./connections-agree.ts";

export const NETWORK_CHECKERS: readonly Checker[] = [connectionsAgree];
