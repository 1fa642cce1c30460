# Platforms run the scripts of their packages.
for platform in gradescope shell vpl classroom50; do
  step package-$platform 0 kit package $platform --lab versions --out $platform
  note files "$(echo $platform/*)"
done
step package-unknown 2 kit package nothing --lab versions --out nothing

gradescope() {
  rm -rf box/results
  cp "$inputs/$1" box/submission_metadata.json
  AUTOGRADER_ROOT=$PWD/box bash box/source/run_autograder
}

correct box/submission/misplaced
unzip -q gradescope/autograder.zip -d box/source
step gradescope-manual-question 0 gradescope manual-question.json
keep box/results
step gradescope-fifty-points 0 gradescope fifty-points.json
keep box/results

uncompilable priya
unzip -q shell/gossip-kit.zip -d shell
step shell 3 shell/gossip-kit/grade.sh priya out
keep out

vpl() {
  export GOSSIP_KIT=$PWD/vpl/gossip-kit VPL_GRADEMAX=20
  cd jail && bash "../vpl/$1" && ./vpl_execution
}

unzip -q vpl/gossip-kit.zip -d vpl
uncompilable jail
step vpl-run 3 vpl vpl_run.sh
wrong jail
step vpl-evaluate 0 vpl vpl_evaluate.sh
note grade "$(sed -n 's/^Grade :=>> //p' "$last_step/stdout")"

correct clone/exercise/src/main/java/gossipkit/exercise/versions
step classroom50 0 env -C clone CLASSROOM=term ASSIGNMENT=versions SUBMISSION_TAG=first \
  COMMIT_URL=commit RELEASE_URL=release REVIEW_URL=review python3 ../classroom50/autograder.py
keep clone/{result.json,release-body.md}
