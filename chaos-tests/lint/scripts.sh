#!/usr/bin/env bash
# Checks shell scripts with ShellCheck and Python with Ruff, except the files in exempt.txt. Called by make lint.
set -euo pipefail
cd "$(dirname "$0")/../.."
root=$PWD

# tool NAME VERSION prints the program: that version from conda-forge, or without micromamba the one on the PATH.
tool() {
  local folder
  if command -v micromamba >/dev/null; then
    folder=$(chaos-tests/clients/conda.sh "$1=$2") && echo "$folder/bin/$1"
  elif ! command -v "$1"; then
    echo "make lint needs $1 on the PATH, or micromamba to install it." >&2
    return 1
  fi
}
shellcheck=$(tool shellcheck 0.11.0)
ruff=$(tool ruff 0.16.9)

sources() {
  find . -type d \( -name .git -o -name .venv -o -name target -o -name node_modules -o -path ./dist -o -path './data*' \) \
    -prune -o -type f ! -name '*.java' -print | cut -c3- | grep -vxFf "$root/chaos-tests/lint/exempt.txt"
}

# Checks the files below the working directory. The first line or the extension gives a file's language.
check() {
  local file first shell=() python=() status=0
  local shell_line='^#(!.*[/ ](ba|da)?sh( |$)| shellcheck )'
  while IFS= read -r file; do
    LC_ALL=C read -r -n 200 first <"$file" || true
    if [[ $first =~ $shell_line || $file == *.sh || $file == *.bash ]]; then
      shell+=("$file")
    elif [[ $first == '#!'*python* || $file == *.py ]]; then
      python+=("$file")
    fi
  done < <(sources)
  "$shellcheck" --external-sources --severity=warning --format=gcc "${shell[@]}" || status=1
  "$ruff" check --quiet --no-cache --config "$root/ruff.toml" --output-format=concise "${python[@]}" || status=1
  echo "Checked ${#shell[@]} shell scripts and ${#python[@]} Python files."
  return $status
}

# expect_finding CODE SHELL PYTHON proves on two scripts without an extension that the check can fail.
expect_finding() {
  local output
  printf '#!/bin/sh\n%s\n' "$2" >"$samples/shell"
  printf '#!/usr/bin/env python3\n%s\n' "$3" >"$samples/python"
  if output=$(cd "$samples" && check) || [[ $output != *"$1"* ]]; then
    echo "The lint missed a planted $1: $output" >&2
    exit 1
  fi
}
samples=$(mktemp -d)
trap 'rm -rf "$samples"' EXIT
expect_finding SC2164 'cd somewhere' pass
expect_finding F821 true 'print(undefined)'

check
