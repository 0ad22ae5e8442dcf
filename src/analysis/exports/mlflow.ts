/** An MLflow model folder around an ONNX file, with the `onnx` and `python_function` flavors. */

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
