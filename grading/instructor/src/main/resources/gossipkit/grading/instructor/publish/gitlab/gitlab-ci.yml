# GitLab: grades each lab that the learner has begun, at each push. The job passes if all of these pass.
# Learners run their own code in their own repository, so there are no secrets to protect.
# The kit replaces this file only if you have not edited it. Checksum: @checksum@
grade:
  image: eclipse-temurin:@java@
  timeout: @minutes@ minutes # set by kit package
  script:
    - |
      labs=$(bash grading/kit labs --begun) || exit
      # The lab that kit package got with --lab. If it is empty, all labs count.
      only="@only@"
      [ -z "$only" ] || labs=$(printf '%s\n' $labs | grep -Fx "$only" || true)
      [ -n "$labs" ] || echo "Nothing to grade: you have not begun ${only:-any lab}."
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
