/** An MLflow model folder around an ONNX file, with the `onnx` and `python_function` flavors. */

import { type Bytes, utf8 } from "./protobuf.ts";

/** The versions that the folder was checked with. */
const MLFLOW_VERSION = "3.10.1";
const ONNX_VERSION = "1.21.0";
const PYTHON_VERSION = "3.12";
const REQUIREMENTS = ["mlflow", "numpy", "onnx", "onnxruntime", "pandas"];

const LOADER_MODULE = "mabeam_loader";

/** MLflow's own ONNX loader refuses integer columns, and cannot return labels and probabilities in one data frame. */
const LOADER = `"""Runs model.onnx on a data frame with the columns of the training file."""

import json

import numpy as np
import onnxruntime
import pandas as pd


class Model:
    def __init__(self, path):
        self.session = onnxruntime.InferenceSession(path, providers=["CPUExecutionProvider"])
        self.classes = json.loads(self.session.get_modelmeta().custom_metadata_map.get("classes", "[]"))

    def predict(self, data, params=None):
        outputs = self.session.run(None, self._feeds(data))
        index = data.index if isinstance(data, pd.DataFrame) else None
        if not self.classes:
            return pd.DataFrame({"value": outputs[0]}, index=index)
        columns = zip(self.classes, outputs[1].T) if len(outputs) > 1 else []
        probabilities = {f"probability_{name}": column for name, column in columns}
        return pd.DataFrame({"label": outputs[0], **probabilities}, index=index)

    def _feeds(self, data):
        inputs = self.session.get_inputs()
        if len(inputs[0].shape) == 2:
            pixels = data[inputs[0].name] if isinstance(data, dict) else data
            return {inputs[0].name: np.atleast_2d(np.asarray(pixels, dtype=np.float32))}
        frame = pd.DataFrame(data).rename(columns=lambda name: str(name).strip())
        absent = [one.name for one in inputs if one.name not in frame.columns]
        if absent:
            raise ValueError(f"the data lacks the columns {absent}")
        return {one.name: _column(frame[one.name], one.type) for one in inputs}


def _column(values, onnx_type):
    if onnx_type == "tensor(string)":
        return np.array(["" if pd.isna(value) else str(value).strip() for value in values], dtype=object)
    try:
        return pd.to_numeric(values).to_numpy(dtype=np.float64, na_value=np.nan)
    except ValueError as error:
        raise ValueError(f"column {values.name!r} needs numbers: {error}") from None


def _load_pyfunc(path):
    return Model(path)
`;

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
