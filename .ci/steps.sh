# What `run` and `all` share: prepares the machine, and defines the functions that run and count steps.
set -uo pipefail
. .ci/requirements.sh || exit 1
export CI=true
# Large downloads are kept outside the checkout for the next run.
export REAL_PULSAR_HOME="${REAL_PULSAR_HOME:-$HOME/.cache/pulsewire/real-pulsar}"
tools=$HOME/.cache/pulsewire/tools
ACTIONLINT=1.7.12
# The real brokers run too briefly to gain from Java's optimizing compiler.
export JAVA_EXTRA=${JAVA_EXTRA:--XX:TieredStopAtLevel=1}

stop() { # stop MESSAGE
  printf '%s\n' "$1" "0 passed, 1 failed"
  exit 1
}

check_machine() {
  local unmet
  unmet=$(unmet_requirements)
  [ -z "$unmet" ] || stop "This machine cannot run the tests:"$'\n'"- ${unmet//$'\n'/$'\n'- }"
}

install_packages() {
  local as_root=()
  [ "$EUID" -eq 0 ] || as_root=(sudo)
  echo "Installing $* ..."
  "${as_root[@]}" apt-get update -qq &&
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null
}

check_machine
packages=($(missing_packages))
if [ ${#packages[@]} -gt 0 ]; then
  install_packages "${packages[@]}" </dev/null || stop "apt-get has failed. Install these packages yourself: ${packages[*]}"
  # Some requirements can only be checked with these programs.
  check_machine
fi

log=$(mktemp -d)
trap 'rm -rf "$log"' EXIT
# Gets the output of each failed step, and the logs that real brokers wrote during it.
kept=.cache/failed-steps
rm -rf "$kept"
touch "$log/passed" "$log/failed" "$log/failures"

keep_logs() { # keep_logs NAME OUTPUT
  local folder=$kept/${1//[^a-zA-Z0-9]/-} file
  folder=${folder:0:100}
  mkdir -p "$folder" && cp "$2" "$folder/output.log"
  for file in "$REAL_PULSAR_HOME"/logs/*.log; do
    [ ! "$file" -nt "$2.start" ] || cp "$file" "$folder"
  done
}

step() { # step NAME COMMAND...
  local name=$1 start=$SECONDS output
  shift
  output=$(mktemp -p "$log")
  touch "$output.start"
  echo "=== $name"
  if "$@" 2>&1 </dev/null | tee "$output"; then
    echo "$name" >>"$log/passed"; echo "=== $name: ok, $((SECONDS - start)) s"
  else
    echo "$name" >>"$log/failed"; echo "=== $name: FAILED, $((SECONDS - start)) s"
    # Repeated at the end of the log.
    { echo "--- $name failed:"; grep -nE "FAIL|not ok|✗|×|[Ee]rror" "$output" | head -40; tail -n 15 "$output"; } >>"$log/failures"
    keep_logs "$name" "$output"
  fi
}

script() { # script NAME [ARGUMENT...]
  local name=$1
  shift
  step "npm run $name${1:+ -- $*}" npm run --silent "$name" -- "$@"
}

suite() { script suites "$@"; } # suite NAME [ARGUMENT...]

# Runs two functions at the same time, and prints the output of the second when both have ended. Unlike a background job,
# a pipeline also receives an interrupt.
side_by_side() {
  "$2" >"$log/beside" 2>&1 | "$1" || echo "--- $1 or $2 ended early" | tee -a "$log/failures" >>"$log/failed"
  cat "$log/beside"
}

lint_workflows() {
  [ -x "$tools/actionlint-$ACTIONLINT/bin/actionlint" ] ||
    micromamba create -qy -p "$tools/actionlint-$ACTIONLINT" -c conda-forge "actionlint==$ACTIONLINT" || return 1
  "$tools/actionlint-$ACTIONLINT/bin/actionlint" .github/workflows/*.yml
}

# Copies only changed files, because a newer pom.xml makes setup.sh fetch its broker again.
copy_reference_broker() {
  local file
  mkdir -p "$REAL_PULSAR_HOME" || return 1
  for file in $(git -C test/interop/real-pulsar ls-files); do
    cmp -s "test/interop/real-pulsar/$file" "$REAL_PULSAR_HOME/$file" ||
      (cd test/interop/real-pulsar && cp --parents "$file" "$REAL_PULSAR_HOME") || return 1
  done
  chmod +x "$REAL_PULSAR_HOME"/*.sh "$REAL_PULSAR_HOME"/bin/*
}

# Repeats the failures, prints `N passed, N failed`, and exits.
finish() {
  cat "$log/failures"
  [ ! -s "$log/failed" ] || echo "The logs of the failed steps are in $kept"
  echo "All steps took $((SECONDS / 60)) min $((SECONDS % 60)) s"
  echo "$(wc -l <"$log/passed") passed, $(wc -l <"$log/failed") failed"
  [ ! -s "$log/failed" ]
  exit
}

step "packages" node .ci/install.mjs
step "reference broker's files" copy_reference_broker
