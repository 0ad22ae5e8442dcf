"""Optuna's TPE on three problems of problems.mjs. Reads [[problem, seed, calls], ...] and prints the regret of each."""

import json
import random
import sys

import optuna

TRIALS = 100


def noisy(trial):
    regret = 2 * (trial.suggest_float("x", 0, 1) - 0.7) ** 2
    return 1 + regret, 0.1, regret


def small_gain(trial):
    is_old = trial.suggest_categorical("codec", ["old", "new"]) == "old"
    return (100, 20, 10 / 90) if is_old else (90, 20, 0)


def coupled(trial):
    workers, connections = (trial.suggest_int(name, 1, 64) for name in ("workers", "connections"))
    gain = min(workers, connections, 40) - 0.1 * (workers + connections)
    return -gain, 0, 1 - gain / 32


def solve(problem, seed, calls):
    """A noisy problem averages its calls in TRIALS trials. One without noise has a trial for each call, up to 1,000."""
    noise = random.Random(seed)
    trials = min(calls, 1000) if problem is coupled else TRIALS

    def objective(trial):
        mean, deviation, regret = problem(trial)
        trial.set_user_attr("regret", regret)
        repeats = calls // trials
        return sum(noise.gauss(mean, deviation) for _ in range(repeats)) / repeats

    study = optuna.create_study(sampler=optuna.samplers.TPESampler(seed=seed))
    is_solved = lambda study, trial: problem is coupled and trial.user_attrs["regret"] == 0 and study.stop()
    study.optimize(objective, n_trials=trials, callbacks=[is_solved])
    return study.best_trial.user_attrs["regret"]


optuna.logging.set_verbosity(optuna.logging.WARNING)
PROBLEMS = {"noisy": noisy, "small-gain": small_gain, "coupled": coupled}
print(json.dumps([solve(PROBLEMS[name], seed, calls) for name, seed, calls in json.load(sys.stdin)]))
