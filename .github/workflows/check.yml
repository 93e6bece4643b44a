# Every change: all gates and all tests, as root on Debian, where the tests add what they lack.
name: check
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    container: debian:13
    timeout-minutes: 60
    steps:
      - name: Prerequisites of CONTRIBUTING.md
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl gcc git libc6-dev make maven nodejs npm
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Gates and tests
        run: .ci/run
      - name: Test reports of a failure
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: target/test-results
