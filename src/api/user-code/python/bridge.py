"""The Python half of the bridge: loads a user's file, and calls its function under a step budget.

interpreter.ts restores the interpreter's memory before every request, so nothing here cleans up after one.
These checks keep honest code deterministic. They are no security boundary: that is the sandbox.
"""

import gc
import inspect
import io
import json
import linecache
import math
import os
import random
import sys
import time
import traceback
import types
from os import _exit, write
from sys import getrecursionlimit, settrace

REPLY_FD = 1000
# Tracebacks are hashed, so they must not contain the file's real name.
FILE = "<user code>"
MODULE = "user_code"

LOAD_STEPS = 5_000_000
CALL_STEPS = {"vote": 100_000, "objective": 1_000_000}
# Kept free below the recursion limit, so that the step counter itself never overflows.
BRIDGE_FRAMES = 20
STATE_LENGTH_MAX = 100_000
TEXT_LENGTH_MAX = 4_000
LINE_LENGTH_MAX = 300

NOT_FINITE = {"nan": "NaN", "inf": "Infinity", "-inf": "-Infinity"}
DECISIONS = ("accept", "reject", "abstain")
SIGNATURES = "vote(ballot, state) or objective(point, state)"
HOST_MODULES = ("js", "pyodide", "pyodide_js", "_pyodide", "_pyodide_core", "ctypes", "_ctypes", "asyncio")
HOST_EVENTS = ("os.", "socket.", "subprocess.", "sqlite3.connect", "tempfile.")
STANDARD_LIBRARY = next(path for path in sys.path if path.endswith(".zip"))

# Bound now, because the user's code may patch the module.
to_json = json.JSONEncoder(allow_nan=False).encode
output = io.StringIO()
steps = 0
user = None


class StepBudgetExceeded(BaseException):
    __module__ = "builtins"


class ContractError(Exception):
    """The file breaks the bridge's contract. No frame of the user's is to blame, so it may name a function instead."""

    __module__ = "builtins"

    def __init__(self, message, function=None):
        super().__init__(message)
        self.code = getattr(function, "__code__", None)


def serve(request_json):
    request = json.loads(request_json)
    try:
        if "source" in request:
            reply(ok=True, result=load(request["source"]))
            return
        reply(ok=True, **call(**request))
    except BaseException as error:
        fail(error)
    _exit(0)


def reply(**fields):
    write(REPLY_FD, to_json({**fields, "steps": steps, "output": output.getvalue()[:TEXT_LENGTH_MAX]}).encode())


def load(source):
    global user
    linecache.cache[FILE] = (len(source), None, source.splitlines(keepends=True), FILE)
    module = sys.modules[MODULE] = types.ModuleType(MODULE)
    names = vars(module)
    random.seed(0)
    run_with_budget(LOAD_STEPS, exec, compile(source, FILE, "exec", dont_inherit=True), names)
    found = [name for name in CALL_STEPS if callable(names.get(name))]
    if len(found) != 1:
        raise ContractError(f"the file must define one function, {SIGNATURES}; it has {' and '.join(found) or 'neither'}")
    [name] = found
    function = names[name]
    check_signature(name, function)
    budget = names.get("STEP_BUDGET", CALL_STEPS[name])
    if type(budget) is not int or budget < 1:
        raise ContractError(f"STEP_BUDGET must be a positive int; got {budget!r}")
    user = (name, function, budget)
    return {"name": name, "budget": budget, "problem": problem_in(names) if name == "objective" else None}


def check_signature(name, function):
    if inspect.iscoroutinefunction(function) or inspect.isgeneratorfunction(function):
        raise ContractError(f"{name} must be a plain function, neither async nor a generator", function)
    try:
        inspect.signature(function).bind("input", "state")
    except TypeError:
        raise ContractError(f"{name} must take two arguments, its input and its state", function) from None


def problem_in(names):
    space = names.get("SPACE")
    if not isinstance(space, (list, tuple)) or not all(isinstance(parameter, dict) for parameter in space):
        raise ContractError('an objective needs SPACE, a list such as [{"name": "x", "type": "float", "low": 0, "high": 1}]')
    keys = {"id": "NAME", "space": "SPACE", "direction": "DIRECTION", "optimum": "OPTIMUM"}
    problem = {key: names[name] for key, name in keys.items() if names.get(name) is not None}
    for key, value in problem.items():
        try:
            to_json(value)
        except (TypeError, ValueError) as error:
            raise ContractError(f"{keys[key]} may hold only lists, dicts, strings, finite numbers and booleans: {error}") from None
    return problem


def call(argument, state, seed):
    name, function, budget = user
    output.seek(0)
    output.truncate()
    random.seed(seed)
    answer = run_with_budget(budget, function, argument, eval(state, {"inf": math.inf, "nan": math.nan}))
    try:
        if not isinstance(answer, tuple) or len(answer) != 2:
            raise ValueError(f"must return a pair, (result, state); got {answer!r}")
        return {"result": (vote_of if name == "vote" else value_of)(answer[0]), "state": text_of_state(answer[1])}
    except ValueError as error:
        raise ContractError(f"{name} {error}", function) from None


def vote_of(result):
    vote = {"reason": "voting policy", **(result if isinstance(result, dict) else {"decision": result})}
    if vote.keys() != {"decision", "reason"} or vote["decision"] not in DECISIONS or not isinstance(vote["reason"], str):
        raise ValueError(f'must give "accept", "reject", "abstain" or {{"decision": …, "reason": …}} as its result; got {result!r}')
    return {"decision": vote["decision"], "reason": vote["reason"][:LINE_LENGTH_MAX]}


def value_of(result):
    if isinstance(result, bool) or not hasattr(result, "__float__"):
        raise ValueError(f"must give a number as its result; got {result!r}")
    value = float(result)
    # JSON has no NaN or infinity, so they cross as the text that JavaScript's Number() reads.
    return value if math.isfinite(value) else NOT_FINITE[repr(value)]


def text_of_state(state):
    """A Python literal, which unlike JSON keeps tuples, sets, int keys and the difference between 1 and 1.0."""
    text = repr(state)
    if len(text) > STATE_LENGTH_MAX:
        raise ValueError(f"returned a state of {len(text):,} characters; the limit is {STATE_LENGTH_MAX:,}")
    pending = [state]
    # Every value takes at least one character, so a longer walk is going round a cycle.
    for _ in range(len(text) + 1):
        if not pending:
            return text
        value = pending.pop()
        if type(value) is dict:
            pending += [*value, *value.values()]
        elif type(value) in (list, tuple, set):
            pending += value
        elif value is not None and type(value) not in (bool, int, float, str):
            kinds = "None, bool, int, float, str, list, tuple, set and dict"
            raise ValueError(f"returned a value of type {type(value).__name__} in its state, which may hold only {kinds}")
    raise ValueError("returned a state that contains itself")


def run_with_budget(budget, function, *arguments):
    global steps
    steps = depth = 0

    def stop(error, frame):
        # An exception could be caught, and would switch tracing off. Leaving the interpreter cannot be caught.
        fail(error, frame)
        _exit(0)

    def count(frame, event, _):
        global steps
        nonlocal depth
        if event == "line":
            if steps == budget:
                stop(StepBudgetExceeded(f"stopped after {budget:,} steps. Look for an endless loop, or raise STEP_BUDGET"), frame)
            steps += 1
        elif event == "return":
            depth -= 1
        elif event == "call":
            depth += 1
            if depth > getrecursionlimit() - BRIDGE_FRAMES:
                stop(RecursionError("maximum recursion depth exceeded"), frame.f_back)
        return count

    settrace(count)
    try:
        return function(*arguments)
    finally:
        settrace(None)


def fail(error, frame=None):
    # A call may be stopped close to the recursion limit.
    sys.setrecursionlimit(getrecursionlimit() + 200)
    if isinstance(error, ModuleNotFoundError) and error.name:
        error.msg = f"No module named {error.name!r}. {why_missing(error.name.partition('.')[0])}"
    report = traceback.TracebackException.from_exception(error)
    frames = report.stack if frame is None else traceback.extract_stack(frame)
    if isinstance(error, ContractError) and error.code is not None:
        frames = [traceback.FrameSummary(error.code.co_filename, error.code.co_firstlineno, error.code.co_name)]
    report.stack = traceback.StackSummary.from_list([one for one in frames if is_shown(one.filename)])
    lines = [one.lineno for one in report.stack if one.filename == FILE]
    if isinstance(error, SyntaxError) and error.filename == FILE:
        lines.append(error.lineno)
    summary = next(line for line in report.format_exception_only() if not line.startswith(" "))
    text = "\n".join(line[:LINE_LENGTH_MAX] for line in "".join(report.format()).splitlines())
    reply(
        ok=False,
        error=summary.splitlines()[0][:LINE_LENGTH_MAX],
        line=lines[-1] if lines else None,
        traceback=text[-TEXT_LENGTH_MAX:],
    )


def is_shown(file_name):
    return file_name not in ("<string>", serve.__code__.co_filename) and "importlib" not in file_name


def why_missing(name):
    if name in HOST_MODULES:
        return "Simulated code cannot reach its host"
    if name in sys.stdlib_module_names:
        return "This build of Python leaves it out"
    return "Only Python's standard library is available"


def refuse_host_access(event, arguments):
    if event.startswith(HOST_EVENTS) or (event == "open" and not is_library_read(*arguments)):
        raise PermissionError(f"{event} is not available in simulated code, which has no files and no network")


def is_library_read(path, _mode, flags):
    return path == STANDARD_LIBRARY and flags & (os.O_WRONLY | os.O_RDWR) == 0


def unavailable(name, reason):
    def refuse(*_):
        raise RuntimeError(f"{name} is not available in simulated code: {reason}")

    return refuse


def isolate():
    for name in [name for name in sys.modules if name.partition(".")[0] in HOST_MODULES]:
        del sys.modules[name]
    sys.modules.update(dict.fromkeys(HOST_MODULES))
    sys.meta_path[:] = [finder for finder in sys.meta_path if "pyodide" not in finder.__module__]
    sys.path[:] = [STANDARD_LIBRARY]
    sys.stdin, sys.stdout, sys.stderr = io.StringIO(), output, output
    sys.settrace = unavailable("sys.settrace", "the step budget uses it")
    time.sleep = unavailable("time.sleep", "time stands still during a call")
    sys.addaudithook(refuse_host_access)
    gc.collect()
    gc.freeze()


isolate()
