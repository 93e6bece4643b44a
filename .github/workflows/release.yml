# For a tag such as v1.2.3: builds and checks the files of the release, and keeps them with the run. It publishes nothing.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  release:
    # Not in a container, because buildah needs privileges. The runner has the AWS CLI.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: The tag matches the version
        run: |
          version=$(deploy/local/version.sh)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but pom.xml has version $version."
            exit 1
          fi
      - name: Prerequisites of CONTRIBUTING.md
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends buildah make
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
      - name: Build and check the release
        run: sudo -E env "PATH=$PATH" make release ARGS="-Dtern.url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v4
        with:
          name: tern-${{ github.ref_name }}
          path: dist/release
          if-no-files-found: error
          compression-level: 0
