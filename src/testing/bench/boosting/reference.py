"""scikit-learn's side of `npm run bench -- boosting`, on the rows that side.mjs has written. Prints one line of JSON."""

import json
import sys
import time

import numpy as np
import sklearn
from sklearn.ensemble import HistGradientBoostingClassifier, HistGradientBoostingRegressor

job = json.loads(sys.argv[1])
train, test = (np.fromfile(f"{job['file']}.{split}").reshape(-1, job["columns"] + 1) for split in ("train", "test"))
X, y = np.ascontiguousarray(train[:, :-1]), np.ascontiguousarray(train[:, -1])
settings = job["settings"]
learner = (HistGradientBoostingRegressor if job["task"] == "regression" else HistGradientBoostingClassifier)(
    max_iter=settings["rounds"],
    max_depth=settings["depth"],
    max_leaf_nodes=None,
    max_bins=255,
    min_samples_leaf=settings["minLeafRows"],
    l2_regularization=settings["l2"],
    learning_rate=settings["learningRate"],
    early_stopping=False,
)
start = time.process_time()
learner.fit(X, y)
seconds = time.process_time() - start
leaves = sum(tree.get_n_leaf_nodes() for trees in learner._predictors for tree in trees)
score = learner.score(test[:, :-1], test[:, -1])
print(json.dumps({"seconds": seconds, "leaves": int(leaves), "score": score, "version": sklearn.__version__}))
