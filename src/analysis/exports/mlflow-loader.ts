/**
 * The Python code of an MLflow folder. MLflow's own ONNX loader refuses integer columns, cannot return labels and
 * probabilities in one data frame, and does not read cells as our CSV reader does.
 */

import { FORMATS_MODULE } from "./mlflow-formats.ts";

export const LOADER_MODULE = "mabeam_loader";
export const CELLS_MODULE = "mabeam_cells";

export const LOADER = `"""Runs model.onnx on a data frame with the columns of the training file."""

import json

import numpy as np
import onnxruntime
import pandas as pd

from ${CELLS_MODULE} import read_inputs


class Model:
    def __init__(self, path):
        self.session = onnxruntime.InferenceSession(path, providers=["CPUExecutionProvider"])
        metadata = self.session.get_modelmeta().custom_metadata_map
        self.classes = json.loads(metadata.get("classes", "[]"))
        self.inputs = self.session.get_inputs()
        self.is_text = {one.name: one.type == "tensor(string)" for one in self.inputs}
        rules = json.loads(metadata.get("columns", "{}"))
        self.rules = {name: {**rules.get(name, {}), "isText": is_text} for name, is_text in self.is_text.items()}

    def predict(self, data, params=None):
        feeds, not_data = self._feeds(data)
        outputs = self.session.run(None, feeds)
        if self.classes:
            scores = zip(self.classes, outputs[1].T) if len(outputs) > 1 else []
            result = pd.DataFrame({"label": outputs[0], **{f"probability_{name}": one for name, one in scores}})
        else:
            result = pd.DataFrame({"value": outputs[0]})
        if not_data:
            result.loc[not_data] = np.nan
        return result.set_axis(data.index) if isinstance(data, pd.DataFrame) else result

    def _feeds(self, data):
        first = self.inputs[0]
        if len(first.shape) == 2:
            pixels = data[first.name] if isinstance(data, dict) else data
            return {first.name: np.atleast_2d(np.asarray(pixels, dtype=np.float32))}, []
        frame = pd.DataFrame(data).astype(object)
        columns = frame.where(frame.notna(), None).to_numpy().T.tolist()
        inputs, not_data = read_inputs(self.rules, list(frame.columns), columns)
        dtype = lambda name: object if self.is_text[name] else np.float64
        return {name: np.array(values, dtype=dtype(name)) for name, values in inputs.items()}, not_data


def _load_pyfunc(path):
    return Model(path)
`;

/** A port of `cells.ts` and of the column names in `layout.ts` (ml/tables). A property test compares them. */
export const CELLS = String.raw`"""Reads column names and cells by the rules of the reader that the model was trained with."""

import math
import re
import unicodedata
import warnings
from decimal import Decimal

from ${FORMATS_MODULE} import durations_of, order_of, read_date_part, split_quantity

SPACES = "\t\n\v\f\r \xa0\u1680\u2028\u2029\u202f\u205f\u3000\ufeff" + "".join(map(chr, range(0x2000, 0x200B)))
MISSING = re.compile(
    r"|none|n\.?/?a\.?|<na>|-?nan|nat|null|nil|missing|\\n|[?.]|[-–—]+|[+-]?inf(inity)?"
    r"|#(n/a( n/a)?|na|nv|div/0!|value!|ref!|num!|null!)|-?1\.#(ind|qnan)",
    re.I | re.A,
)
SIGNED = re.compile(rf"([+-]?)[$€£¥]?[{SPACES}]?([+-]?)([\d.,][\d.,{SPACES}'’]*?)(e[+-]?\d+)?[{SPACES}]?[$€£¥%]?", re.I | re.A)
AMBIGUOUS = re.compile(r"[1-9]\d{0,2}[.,]\d{3}")
WITH_POINT = re.compile(rf"(\d*|[1-9]\d{{0,2}}([,{SPACES}'’]\d{{2,3}})*[,{SPACES}'’]\d{{3}})(\.\d*)?")
WITH_COMMA = re.compile(rf"(\d*|[1-9]\d{{0,2}}([.{SPACES}'’]\d{{3}})+)(,\d*)?")
TOTAL = re.compile(r"(grand )?(totals?|sum|summe|gesamt):?", re.I)
NUMBER_LENGTH_MAX = 64
MAGNITUDE_MAX = 1e100


def read_inputs(rules, names, columns):
    """Returns the values of each model input, and the positions of rows that are not data. A missing cell is None."""
    sources = {name: rule.get("date", {}).get("source", name) for name, rule in rules.items()}
    by_key = _columns_by_key(set(sources.values()), names, columns)
    absent = list(dict.fromkeys(source for source in sources.values() if _name_key(source) not in by_key))
    if absent:
        raise ValueError(
            f"the data lacks the columns {absent}; it has {names[:20]}. "
            "If that is not the file's header, give read_csv sep=, skiprows= or header=None"
        )
    inputs, not_data = {}, set()
    for name, rule in rules.items():
        cells = by_key[_name_key(sources[name])]
        _check_thousands(name, rule, cells)
        read = _read_column(rule, cells)
        if not rule["isText"] and "categories" not in rule:
            not_data |= _check_text(sources[name], rule, [read[cell] for cell in cells], names, columns)
        inputs[name] = _category_input(name, rule, cells, read) if rule["isText"] else _number_input(name, rule, cells, read)
    return inputs, sorted(not_data)


def _read_column(rule, cells):
    """What each distinct cell means. A cell that its column cannot hold stays a text."""
    distinct = dict.fromkeys(cells)
    if "date" not in rule:
        read = {cell: read_cell(cell, rule.get("decimal"), rule.get("unit")) for cell in distinct}
        return {**read, **durations_of(distinct)} if rule.get("unit") == "s" else read
    # pandas reads 20240131 as a number, and as a float in a column with gaps.
    written = lambda cell: str(int(cell)) if isinstance(cell, float) and cell.is_integer() else _clean(str(cell))
    texts = {cell: written(cell) for cell in distinct if read_cell(cell, None) is not None}
    order = order_of(texts.values(), rule["date"]["order"])
    parts = {cell: read_date_part(text, order, rule["date"]["part"]) for cell, text in texts.items()}
    return {cell: texts.get(cell) if parts.get(cell) is None else parts[cell] for cell in distinct}


def _check_text(name, rule, values, names, columns):
    """Returns the rows that are not data. Other text is refused, unless training read it as missing."""
    rows = [row for row, value in enumerate(values) if isinstance(value, str)]
    unreadable = [row for row in rows if _is_data(names, [column[row] for column in columns])]
    if unreadable:
        first = unreadable[0]
        problem = f"column {name!r} needs {'dates' if 'date' in rule else 'numbers'}; row {first} has {values[first]!r}"
        if not rule.get("textIsMissing"):
            raise ValueError(problem)
        warnings.warn(f"{problem}, which is read as missing ({len(unreadable)} in all)")
    return set(rows) - set(unreadable)


def read_cell(cell, decimal, unit=None):
    """Returns a number, a text without its padding, or None for a missing value."""
    if cell is None:
        return None
    if not isinstance(cell, str) and hasattr(cell, "__float__"):
        return float(cell) if abs(float(cell)) <= MAGNITUDE_MAX else None
    text = _clean(str(cell))
    if len(text) > NUMBER_LENGTH_MAX:
        return text
    if MISSING.fullmatch(text):
        return None
    separator = "," if decimal == "comma" else "."
    number = _read_number(text, separator)
    if math.isnan(number) and unit is not None and (quantity := split_quantity(text, unit)):
        number = _read_number(quantity[0], separator)
        # 1.1 × 10⁶ is 1100000.0000000002 in binary.
        number = number if quantity[1] == 1 else float(f"{number * quantity[1]:.15g}")
    return number if abs(number) <= MAGNITUDE_MAX else text


def _read_number(text, separator):
    """NaN for text."""
    signed = re.sub(r"^\((.*)\)$|^([0-9.,]+)-$", r"-\1\2", re.sub("[−–]", "-", text, count=1))
    match = SIGNED.fullmatch(signed)
    before, after, digits, exponent = match.groups("") if match else ("", "", "", "")
    if not re.search(r"\d", digits) or (before and after):
        return math.nan
    if not exponent and AMBIGUOUS.fullmatch(digits):
        return float(before + after + re.sub(r"\D", "", digits)) / (1000 if separator in digits else 1)
    if WITH_COMMA.fullmatch(digits) and not re.fullmatch(r"\d+\.\d+", digits):
        return float(before + after + re.sub(r"[^\d,]", "", digits).replace(",", ".") + exponent)
    if WITH_POINT.fullmatch(digits):
        return float(before + after + re.sub(r"[^\d.]", "", digits) + exponent)
    return math.nan


def _number_input(name, rule, cells, read):
    if "categories" in rule:
        _warn_of_unseen(name, rule, set(read.values()) - set(rule["categories"]))
    # No category is that large, so text in a column of numeric categories counts as unseen.
    text = -MAGNITUDE_MAX if "categories" in rule else math.nan
    numbers = {cell: text if isinstance(one, str) else math.nan if one is None else one for cell, one in read.items()}
    return [numbers[cell] for cell in cells]


def _category_input(name, rule, cells, read):
    known = {_category_key(one): one for one in rule.get("categories", [])}
    # Training kept the spellings of these numbers apart, as in 1.1 and 1.10.
    codes = {read_cell(one, rule.get("decimal")): one for one in known.values() if isinstance(one, str)}
    unseen = set()

    def spelling(cell):
        value = str(cell) if isinstance(cell, bool) else read[cell]
        if isinstance(value, float) and value in codes:
            if not isinstance(cell, str):
                raise ValueError(f"column {name!r} has codes such as {codes[value]!r}; read the file with read_csv(..., dtype=str)")
            written = _clean(cell)
            # With the other separator, 1.000 would be another number.
            forms = (written, written.replace(",", "."), written.replace(".", ","))
            value = next((one for one in forms if one in known and read_cell(one, rule.get("decimal")) == value), written)
        if _category_key(value) not in known:
            unseen.add(value)
        if isinstance(value, str):
            word = known.get(_category_key(value), value)
            # A word that is itself in quotes must keep the outer pair that the cell has.
            return word if _clean(word) == word else str(cell)
        digits = "" if value is None else format(Decimal(repr(value + 0)).normalize(), "f")
        return digits.replace(".", ",") if rule.get("decimal") == "comma" else digits

    # True equals 1, so the type is part of the key.
    spellings = {typed: spelling(typed[0]) for typed in {(cell, type(cell)) for cell in cells}}
    if "categories" in rule:
        _warn_of_unseen(name, rule, unseen)
    return [spellings[cell, type(cell)] for cell in cells]


def _warn_of_unseen(name, rule, values):
    if values and not rule["hasOther"]:
        warnings.warn(f"training never saw {sorted(values, key=str)[:10]} in column {name!r}")


def _check_thousands(name, rule, cells):
    """pandas reads 1.200 as 1.2 and 1.000 as 1, which cannot be undone."""
    if not rule.get("hasOnlyThousandsPoints"):
        return
    # Training had values of 1,000 or more, and pandas makes none of them that large.
    sizes = [abs(cell) for cell in cells if isinstance(cell, float) and math.isfinite(cell)]
    if any(size % 1 > 0 for size in sizes) or (sizes and max(sizes) < 1000):
        raise ValueError(f"in column {name!r} a point separates thousands; read the file with read_csv(..., dtype=str)")


def _is_data(names, row):
    """False for a repeated header, a row of totals and a footnote."""
    texts = [_clean(str(cell)) for cell in row if read_cell(cell, None) is not None]
    is_header = all(_name_key(text) in {_name_key(str(name)) for name in names} for text in texts)
    is_footnote = len(texts) == 1 and len(row) > 2 and read_cell(row[0], None) is not None
    return not (is_header or is_footnote or texts[0].startswith("# ") or TOTAL.fullmatch(texts[0]))


def _columns_by_key(used, names, columns):
    """Names the columns as training did. pandas has its own names for those with no name or a repeated one."""
    by_key = {}
    for index, (given, cells) in enumerate(zip(names, columns)):
        name = _clean(str(given))
        if name not in used:
            if re.sub(r"\.\d+$", "", str(given)) in names[:index]:
                name = _clean(re.sub(r"\.\d+$", "", str(given)))
            if given == index or name == f"Unnamed: {index}" or not _name_key(name):
                name = f"column_{index + 1}"
        if _name_key(name) in by_key:
            name = f"{name} (column {index + 1})"
        by_key[_name_key(name)] = cells
    return by_key


def _clean(raw):
    text = raw.strip(SPACES)
    if text.endswith('"'):
        return re.sub(r'^=?"(.*)"$', r"\1", text).strip(SPACES)
    return text[1:] if text.startswith("'") and not text.endswith("'") else text


def _category_key(value):
    if not isinstance(value, str):
        return value
    key = re.sub(f"[{SPACES}]+", " ", unicodedata.normalize("NFKC", value).lower())
    return key[:-1] if key.endswith(".") and key[-2:-1].isalpha() else key


def _name_key(name):
    return "".join(one for one in _category_key(name) if unicodedata.category(one)[0] in "LN")
`;
