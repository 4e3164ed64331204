# Add either job to .gitlab-ci.yml, and set the CI/CD variable QUORUM_WHEEL to the URL or path of Quorum's wheel.

# Links the full report from the merge request.
measure-data:
  image: python:3.13-slim
  before_script:
    - pip install "${QUORUM_WHEEL:?set this variable to the URL or path of the wheel}"
  script:
    - quorum measure --settings quorum.yaml --html report.html --json report.json
  artifacts:
    when: always
    expose_as: Data report
    paths: [report.html, report.json]

# Lists the findings among the merge request's test results.
test-data:
  image: python:3.13-slim
  before_script:
    - pip install pytest "${QUORUM_WHEEL:?set this variable to the URL or path of the wheel}"
  script:
    - pytest test_data.py --junitxml junit.xml
  artifacts:
    when: always
    reports:
      junit: junit.xml
