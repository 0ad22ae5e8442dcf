"""Prints src/ml/boosting/scikit-learn.json: scikit-learn's predictions on the table of scikit-learn.test.ts."""

import json

import numpy as np
import sklearn
from sklearn.ensemble import HistGradientBoostingClassifier, HistGradientBoostingRegressor

ROWS, EVERY = 1200, 40
state = 1


def draw(bound):
    global state
    state = state * 48271 % 2147483647
    return state % bound


table = np.array([[draw(bound) for bound in (100, 40, 7, 50, 10, 1000)] for _ in range(ROWS)], dtype=float)
a, b, c, d, gap, noise = table.T
signal = a * c / 100 + np.where(gap < 2, 5, b / 10) + noise / 300
X = np.column_stack([a, np.where(gap < 2, np.nan, b), c, d])
settings = dict(max_iter=15, max_depth=3, max_leaf_nodes=None, min_samples_leaf=25, l2_regularization=1, learning_rate=0.2)
binary, multiclass = (signal > 7) * 1, np.minimum(2, signal // 4)
predictions = {
    "regression": HistGradientBoostingRegressor(**settings).fit(X, signal).predict(X),
    "binary": HistGradientBoostingClassifier(**settings).fit(X, binary).predict_proba(X),
    "multiclass": HistGradientBoostingClassifier(**settings).fit(X, multiclass).predict_proba(X),
}
recorded = {name: values[::EVERY].round(7).ravel().tolist() for name, values in predictions.items()}
print(json.dumps({"version": sklearn.__version__, **recorded}))
