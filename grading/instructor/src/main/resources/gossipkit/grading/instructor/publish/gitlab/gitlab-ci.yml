# GitLab: grades each push. The job passes at the pass mark; merge requests show each check, and the reports are kept.
# Learners run their own code in their own repository, so there are no secrets to protect.
grade:
  image: eclipse-temurin:@java@
  timeout: 15 minutes
  script:
    - grading/kit grade @subject@ --isolation process --out grade
  artifacts:
    when: always
    paths:
      - grade/
    reports:
      junit: grade/junit.xml
