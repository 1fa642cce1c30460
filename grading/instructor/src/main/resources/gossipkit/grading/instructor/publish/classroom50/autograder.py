"""Classroom 50 runs this in a learner's checkout, and reads result.json and release-body.md there.

The grader comes from the zip beside this file. Of the checkout, only the sources of the lab are read.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
import zipfile
from pathlib import Path

SOURCES = Path("exercise/src/main/java/gossipkit/exercise/@lab@")
RESULT = Path("result.json")
RELEASE_BODY = Path("release-body.md")
# Passed, not passed, not gradable. Any other exit status is a fault of the grader, and nobody's score.
STATUSES_WITH_REPORT = (0, 1, 3)
VERDICTS_WITH_SCORE = ("GRADED", "NOT_COMPILED", "NOT_FOUND", "FORBIDDEN")
NOT_GRADABLE = 3
FAULT = 4
# GitHub refuses a release with more than 125,000 characters.
BODY_CHARS_MAX = 120_000
FROM_RUNNER = {
    "classroom": "CLASSROOM",
    "assignment": "ASSIGNMENT",
    "submission": "SUBMISSION_TAG",
    "commit": "COMMIT_URL",
    "release": "RELEASE_URL",
    "review": "REVIEW_URL",
}


def grade(scratch):
    """Returns the folder with the reports."""
    with zipfile.ZipFile(Path(__file__).with_name("gossip-kit.zip")) as kit:
        kit.extractall(scratch)
    reports = scratch / "reports"
    # GitHub's runners allow no sandbox, and there is nothing secret in this kit.
    command = ["bash", scratch / "gossip-kit/grade.sh", SOURCES if SOURCES.is_dir() else ".", reports, "--unsafe"]
    status = subprocess.call(command)
    if status not in STATUSES_WITH_REPORT:
        raise RuntimeError(f"grade.sh ended with status {status}")
    return reports


def row(name, passed, points, points_max):
    """Classroom 50 takes whole numbers only, so it gets ten times the points."""
    return {"test-name": name, "passed": passed, "score": round(10 * points), "max-score": 10 * points_max}


def result(report):
    rows = [
        row(item["id"], item["points"] == item["maxPoints"], item["points"], item["maxPoints"])
        for item in report["items"]
    ]
    rows.append(row("lab passed: enough points, and no classic mistake", report["passed"], 0, 0))
    return {
        "schema": "classroom50/result/v1",
        **{key: os.environ[variable] for key, variable in FROM_RUNNER.items()},
        "datetime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        "score": round(10 * report["score"]),
        "max-score": 10 * report["maxScore"],
        "tests": rows,
    }


def shortened(markdown):
    if len(markdown) <= BODY_CHARS_MAX:
        return markdown
    last_failure = markdown.rfind("```text", 0, BODY_CHARS_MAX)
    return markdown[:last_failure] + "There are more failures: `grading/kit grade @subject@` shows all.\n"


def set_commit_status(report):
    """Without these lines, Classroom 50 shows red for any task that lacks a point, also in a lab that is passed."""
    outputs = os.environ.get("GITHUB_OUTPUT")
    if not outputs:
        return
    status, words = ("success", "passed") if report["passed"] else ("failure", "not passed")
    with open(outputs, "a", encoding="utf-8") as file:
        file.write(f"status={status}\nsummary={words}: {report['score']:.1f} of {report['maxScore']}\n")


def main():
    """Returns the exit status."""
    # A learner may have committed files, or links, with these names.
    RESULT.unlink(missing_ok=True)
    RELEASE_BODY.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        reports = grade(Path(scratch))
        report = json.loads((reports / "report.json").read_text("utf-8"))
        if report["verdict"] not in VERDICTS_WITH_SCORE:
            print("There is no score for this submission: see above.", file=sys.stderr)
            return NOT_GRADABLE
        RELEASE_BODY.write_text(shortened((reports / "report.md").read_text("utf-8")), "utf-8")
        RESULT.write_text(json.dumps(result(report), indent=2) + "\n", "utf-8")
    set_commit_status(report)
    return 0


try:
    sys.exit(main())
except Exception as fault:
    # Python would end with status 1, which means "not passed".
    print(f"The grader itself failed: {fault!r}", file=sys.stderr)
    print("This is not your fault: please tell your instructor.", file=sys.stderr)
    sys.exit(FAULT)
