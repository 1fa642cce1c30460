"""Classroom 50 runs this in a learner's checkout, and reads result.json and release-body.md there.

The grader comes from the zip beside this file. Of the checkout, only the sources of the lab are read.
"""

import io
import json
import lzma
import os
import subprocess
import sys
import tempfile
import time
import zipfile
from pathlib import Path

RESULT = Path("result.json")
RELEASE_BODY = Path("release-body.md")
# Passed, not passed, not gradable. Any other exit status is a fault of the grader, and nobody's score.
STATUSES_WITH_REPORT = (0, 1, 3)
FAULT = 4
APOLOGY = "The grader itself failed. This is not your fault, and it is not your grade. Please tell your instructor."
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
    """Returns the folder with the reports, and whether the lab is passed."""
    with zipfile.ZipFile(Path(__file__).with_name("gossip-kit.zip")) as kit:
        kit.extractall(scratch)
    # A large grader is compressed with xz to fit the platform's size limit.
    packed = scratch / "gossip-kit/grading/lib/jars.zip.xz"
    if packed.exists():
        with zipfile.ZipFile(io.BytesIO(lzma.decompress(packed.read_bytes()))) as jars:
            jars.extractall(packed.parent)
    reports = scratch / "reports"
    # GitHub's runners allow no sandbox, and there is nothing secret in this kit.
    command = ["bash", scratch / "gossip-kit/grade.sh", ".", reports, "--unsafe"]
    status = subprocess.call(command, env={**os.environ, "GOSSIPKIT_MARK": "yes"})
    if status not in STATUSES_WITH_REPORT:
        raise RuntimeError(f"grade.sh ended with exit code {status}")
    return reports, status == 0


def read_report(reports, passed):
    """A lab in which learners write only tests has tests.json, and no tasks."""
    if not (reports / "tests.json").exists():
        return json.loads((reports / "report.json").read_text("utf-8"))
    score = json.loads((reports / "tests.json").read_text("utf-8"))["score"]
    mutants = {"id": "mutants killed", "points": score, "maxPoints": 100}
    return {"items": [mutants], "score": score, "maxScore": 100, "passed": passed, "testsOnly": True}


def row(name, passed, points, points_max):
    """Classroom 50 takes whole numbers only, so it gets ten times the points."""
    return {"test-name": name, "passed": passed, "score": round(10 * points), "max-score": round(10 * points_max)}


def result(report, mark):
    rows = [
        row(item["id"], item["points"] == item["maxPoints"], item["points"], item["maxPoints"])
        for item in report["items"]
    ]
    rows.append(row("lab passed: enough points, all guarantees, no classic mistake", report["passed"], 0, 0))
    return result_file(round(10 * mark), round(10 * report["maxScore"]), rows)


def result_file(score, score_max, rows):
    content = {
        "schema": "classroom50/result/v1",
        **{key: os.environ[variable] for key, variable in FROM_RUNNER.items()},
        "datetime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        "score": score,
        "max-score": score_max,
        "tests": rows,
    }
    return json.dumps(content, indent=2) + "\n"


def shortened(markdown):
    if len(markdown) <= BODY_CHARS_MAX:
        return markdown
    last_failure = markdown.rfind("```text", 0, BODY_CHARS_MAX)
    return markdown[:last_failure] + "There are more failures: `grading/kit grade @subject@` shows all.\n"


def set_commit_status(status, summary):
    """Without these lines, Classroom 50 shows red for any task that lacks a point, also in a lab that is passed."""
    outputs = os.environ.get("GITHUB_OUTPUT")
    if outputs:
        with open(outputs, "a", encoding="utf-8") as file:
            file.write(f"status={status}\nsummary={summary}\n")


def end_without_score():
    """Returns the exit status.

    Classroom 50 shows the learner 0/0 if the autograder fails or leaves no result.json. With the status "error", it
    shows the apology instead, and neither publishes the result nor collects it.
    """
    print(APOLOGY, file=sys.stderr)
    if not all(os.environ.get(variable) for variable in ("GITHUB_OUTPUT", *FROM_RUNNER.values())):
        return FAULT
    set_commit_status("error", APOLOGY)
    RELEASE_BODY.write_text(f"# No score\n\n{APOLOGY}\n", "utf-8")
    RESULT.write_text(result_file(0, 0, []), "utf-8")
    return 0


def main():
    """Returns the exit status."""
    # A learner may have committed files, or links, with these names.
    RESULT.unlink(missing_ok=True)
    RELEASE_BODY.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        reports, passed = grade(Path(scratch))
        report = read_report(reports, passed)
        markdown = shortened((reports / "report.md").read_text("utf-8"))
        mark = float((reports / "mark.txt").read_text("utf-8"))
    RELEASE_BODY.write_text(markdown, "utf-8")
    RESULT.write_text(result(report, mark), "utf-8")
    status, words = ("success", "passed") if report["passed"] else ("failure", "not passed")
    part = "tests, which earn" if report.get("testsOnly") else "code, which earns"
    share = "" if mark == report["score"] else f" for the {part} {mark:.1f} points of the mark"
    set_commit_status(status, f"{words}: {report['score']:.1f} of {report['maxScore']}{share}, before lateness")
    return 0


try:
    sys.exit(main())
except Exception as fault:
    # Python would end with status 1, which means "not passed".
    print(repr(fault), file=sys.stderr)
    sys.exit(end_without_score())
