# GitLab: grades each lab that the learner has begun, at each push. The job passes if all of these pass.
# After its last accepted day, a lab is graded only if the push changes its code.
# Learners run their own code in their own repository, so there are no secrets to protect.
# The kit replaces this file only if you have not edited it. Checksum: @checksum@
grade:
  # This image has git as well as a JDK.
  image: maven:3-eclipse-temurin-@java@
  timeout: @minutes@ minutes # set by kit package
  variables:
    # The history tells which labs a push changes.
    GIT_DEPTH: "0"
  script:
    - |
      before=
      [ "$CI_PIPELINE_SOURCE" != push ] || before=$CI_COMMIT_BEFORE_SHA
      # After a forced push, no branch has that commit. Without it, each begun lab is graded.
      case "$before" in *[!0]*) git fetch --quiet origin "$before" || true ;; esac
      labs=$(bash grading/kit labs --begun --push "$before" "$CI_COMMIT_REF_NAME" "$CI_DEFAULT_BRANCH") || exit
      # The lab that kit package got with --lab. If it is empty, all labs count.
      only="@only@"
      [ -z "$only" ] || labs=$(printf '%s\n' $labs | grep -Fx "$only" || true)
      [ -n "$labs" ] || echo "Nothing to grade. ${only:+The lab }${only:-A lab} is graded once you have begun it, and after its last accepted day only if a push changes its code."
      status=0
      failed=
      for lab in $labs; do
        bash grading/kit grade "$lab" --isolation process --out "grade/$lab" || { status=$?; failed="$failed $lab"; }
      done
      [ -z "$failed" ] || echo "Labs without a pass:$failed"
      exit "$status"
  artifacts:
    when: always
    paths:
      - grade/
    reports:
      junit: grade/*/junit.xml
