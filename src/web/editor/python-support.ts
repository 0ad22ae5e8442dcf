/** Python in CodeMirror. */

import { indentUnit } from "@codemirror/language";
import type { Extension } from "@codemirror/state";

export const PYTHON_SUPPORT: Extension = [indentUnit.of("    ")];
