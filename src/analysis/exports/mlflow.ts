/**
 * An MLflow model folder holds the ONNX file, with the `onnx` and `python_function` flavors. It has no signature and
 * is not a tracking store. It was last checked with MLflow 3.10.1, onnxruntime 1.24.2 and pandas 3.0.6.
 *
 * Its loader takes a data frame, and reads names and cells as training did, including what `1,234` means. It warns of
 * an unseen category. Text in a numeric column is an error, unless training read it as missing or the model is from
 * `boosting`. A repeated header, a row of totals or a footnote gets an empty prediction. pandas must find the columns:
 *
 * | your file has | give `read_csv` |
 * |---|---|
 * | another delimiter or encoding, or title rows | `sep`, `encoding`, `skiprows` |
 * | no header | `header=None` |
 * | a delimiter at the end of each row, but not of the header | `index_col=False` |
 * | whole numbers such as `1.234`, or codes such as `1.1` beside `1.10` | `dtype=str` |
 *
 * @format MLflow
 */

import { FORMATS, FORMATS_MODULE } from "./mlflow-formats.ts";
import { CELLS, CELLS_MODULE, LOADER, LOADER_MODULE } from "./mlflow-loader.ts";
import { type Bytes, utf8 } from "./protobuf.ts";

/** The versions that the folder was checked with. */
const MLFLOW_VERSION = "3.10.1";
const ONNX_VERSION = "1.21.0";
const PYTHON_VERSION = "3.12";
const REQUIREMENTS = ["mlflow", "numpy", "onnx", "onnxruntime>=1.18", "pandas"];

/** By path within the folder. */
export function mlflowFiles(
  onnx: Bytes,
  metadata: Readonly<Record<string, string | number>>,
): Readonly<Record<string, Bytes>> {
  // A JSON scalar is also a YAML scalar.
  const entries = Object.entries(metadata).map(([key, value]) => `  ${key}: ${JSON.stringify(value)}`);
  const lines = (...texts: readonly string[]): Bytes => utf8(`${texts.join("\n")}\n`);
  return {
    MLmodel: lines(
      "flavors:",
      "  onnx:",
      "    data: model.onnx",
      `    onnx_version: ${ONNX_VERSION}`,
      "    providers: [CPUExecutionProvider]",
      "  python_function:",
      "    code: code",
      "    data: model.onnx",
      "    env: {conda: conda.yaml, virtualenv: python_env.yaml}",
      `    loader_module: ${LOADER_MODULE}`,
      `    python_version: "${PYTHON_VERSION}"`,
      `mlflow_version: ${MLFLOW_VERSION}`,
      "metadata:",
      ...entries,
    ),
    "model.onnx": onnx,
    [`code/${LOADER_MODULE}.py`]: utf8(LOADER),
    [`code/${CELLS_MODULE}.py`]: utf8(CELLS),
    [`code/${FORMATS_MODULE}.py`]: utf8(FORMATS),
    "requirements.txt": lines(...REQUIREMENTS),
    "python_env.yaml": lines(
      `python: "${PYTHON_VERSION}"`,
      "build_dependencies: [pip]",
      "dependencies: [-r requirements.txt]",
    ),
    "conda.yaml": lines(
      "name: mabeam-model",
      "channels: [conda-forge]",
      `dependencies: [python=${PYTHON_VERSION}, pip, {pip: [${REQUIREMENTS.join(", ")}]}]`,
    ),
  };
}
