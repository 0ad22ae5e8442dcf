/** Python in CodeMirror: highlighting, indentation, and completion of local and built-in names. */

import { python } from "@codemirror/lang-python";
import { indentUnit } from "@codemirror/language";
import type { Extension } from "@codemirror/state";

export const PYTHON_SUPPORT: Extension = [python(), indentUnit.of("    ")];
