# A learner pushes to a handout with two labs. Its jobs were written for the lab versions.
step handout 0 kit handout handout --lab versions
keep handout/{README.md,pom.xml,grading/kit,grading/kit.cmd,exercise/versions,exercise/src/main/java/gossipkit/exercise}
step handout-update 0 kit handout handout --update --lab rumour
step handout-unknown-lab 2 kit handout other --lab nothing
step package-github 0 kit package github --lab versions --out handout
step package-gitlab 0 kit package gitlab --lab versions --out handout
cd handout
code=exercise/src/main/java/gossipkit/exercise

# Runs the commands of the workflow's step "Grade".
github() {
  sed -n '/- name: Grade$/,/- name:/{/- name:/d;s/^ *run: |\?//;p}' .github/workflows/grade.yml >../job.sh
  grep -q 'kit grade' ../job.sh || return 127
  RUNNER_TEMP=$HOME GITHUB_STEP_SUMMARY=$HOME/summary bash -e ../job.sh
}

gitlab() {
  sed -n '/^  script:/,/^  [a-z]/{/^  [a-z]/d;s/^    - |\?//;p}' .gitlab-ci.yml >../job.sh
  grep -q 'kit grade' ../job.sh || return 127
  bash -e ../job.sh
}

step push-nothing 0 github

wrong .
step push-wrong-to-top-folder 1 github
correct .
step push-correct-to-top-folder 0 github
rm VersionedRegister.java

uncompilable $code/versions
step push-uncompilable 3 gitlab
keep grade

correct $code/versions
echo '// Read this before Monday.' >>$code/rumour/RumourProtocol.java
step push-comment-in-other-lab 0 github
echo 'class Unfinished {' >>$code/rumour/RumourProtocol.java
step push-code-in-other-lab 0 gitlab
