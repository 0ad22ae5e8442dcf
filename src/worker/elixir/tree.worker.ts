/** Evaluates the Elixir code of a supervision tree. The page's own thread may not compile code, and must stay responsive. */

import { expose } from "comlink";
import { evaluateTree } from "#elixir/load-tree.ts";

expose(evaluateTree);
