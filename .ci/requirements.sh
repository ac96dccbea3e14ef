# What `.ci/run` and `.ci/all` need from the machine. Uses only Bash's own commands, because any program can be missing.

has() { command -v "$1" >/dev/null; }
runs_all() { [ "${TEST_ALL:-}" = 1 ]; }

# Prints the Debian packages whose programs are missing, one on each line.
missing_packages() {
  [ -x /usr/bin/chromium ] || [ -n "${CHROMIUM:-}" ] || echo chromium
  python3 -c 'import ensurepip' 2>/dev/null || echo python3-venv
  # The brokers before Pulsar 5 run on the Java that they were released for.
  compgen -G '/usr/lib/jvm/*17*/bin/java' >/dev/null || echo openjdk-17-jre-headless
  PATH=$PATH:/usr/sbin has ip || echo iproute2
  { has unshare && has flock && has setsid && has prlimit; } || echo util-linux
  local program
  for program in curl git mount openssl; do has $program || echo $program; done
  runs_all || return 0
  [ -n "${FIREFOX:-}" ] || has firefox-esr || echo firefox-esr
  [ -x "$(pg_config --bindir 2>/dev/null)/initdb" ] || echo postgresql
  [ -x "${PGBOUNCER:-/usr/sbin/pgbouncer}" ] || echo pgbouncer
  [ -x "${NGINX:-/usr/sbin/nginx}" ] || echo nginx
  has WebKitWebDriver || echo webkit2gtk-driver
  has xvfb-run || echo xvfb
  has ps || echo procps
  has script || echo bsdutils
  for program in buildah debootstrap g++ xauth zsh; do PATH=$PATH:/usr/sbin has $program || echo $program; done
}

can_become_root() {
  [ "$EUID" -eq 0 ] || sudo -n true 2>/dev/null || { [ -t 0 ] && has sudo && sudo true; }
}

# Prints one line, with its remedy, for each thing that the machine lacks and that these scripts cannot install.
unmet_requirements() {
  [[ $OSTYPE == linux* ]] || echo "This system is not Linux. Use a virtual machine with Debian 12, or run only npm test."
  [[ ${TEST_ALL:-0} == [01] ]] || echo "TEST_ALL must be 0 or 1. Set it to 1 to run all cases, or unset it."

  local program absent=()
  for program in awk cat chmod cmp cp env grep head mkdir mktemp rm sed tail tar tee touch wc xargs; do
    has $program || absent+=("$program")
  done
  [ ${#absent[@]} -eq 0 ] || echo "Basic programs are missing: ${absent[*]}. Install them, or add their folders to PATH."

  local version remedy="Install Node 26.12 or newer from https://nodejs.org, which includes npm and the headers."
  if ! [[ $(node --version 2>/dev/null) =~ ^v([0-9]+)\.([0-9]+) ]]; then
    echo "Node is missing. $remedy"
  elif ((BASH_REMATCH[1] * 1000 + BASH_REMATCH[2] < 26012)); then
    echo "Node ${BASH_REMATCH[0]#v} is too old. $remedy"
  elif ! has npm; then
    echo "npm is missing. $remedy"
  elif runs_all && [ ! -f "$(node -p 'path.join(fs.realpathSync(process.execPath), "../../include/node/node_api.h")')" ]; then
    echo "Node's C headers are missing, which the official client's addon needs. $remedy"
  fi

  has micromamba ||
    echo "micromamba is missing. Install it as https://mamba.readthedocs.io describes, and add its folder to PATH."
  remedy="Install a JDK 25 or newer, and put it first in PATH."
  if ! [[ $(javac -version 2>&1) =~ javac\ ([0-9][0-9.]*) ]]; then
    echo "Java is missing. $remedy"
  elif version=${BASH_REMATCH[1]} && ((${version%%.*} < 25)); then
    echo "Java $version is too old. $remedy"
  fi
  remedy="Install Maven 3.10 or newer from https://maven.apache.org, and put it first in PATH."
  if ! [[ $(mvn --version 2>/dev/null) =~ Maven\ ([0-9]+)\.([0-9]+) ]]; then
    echo "Maven is missing, or does not start. $remedy"
  elif ((BASH_REMATCH[1] * 100 + BASH_REMATCH[2] < 310)); then
    echo "${BASH_REMATCH[0]} is too old. $remedy"
  fi
  ! runs_all || has go || echo "Go is missing. Install Go 1.27 or newer from https://go.dev."
  [ -z "${CHROMIUM:-}" ] || [ -x "$CHROMIUM" ] || echo "CHROMIUM names no program. Set it to the path of Chromium or Chrome."
  [ -e .git ] || echo "This folder is not a git checkout, which the tests of the installation need. Use git clone."
  if has unshare && ! unshare --map-root-user --net --mount --pid --mount-proc --fork "$BASH" -c : 2>/dev/null; then
    echo "User namespaces are not allowed. On Ubuntu, run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0." \
      "On Debian, run: sudo sysctl kernel.unprivileged_userns_clone=1. Start a container with --privileged."
  fi

  local packages=($(missing_packages))
  [ ${#packages[@]} -gt 0 ] || return 0
  if ! has apt-get; then
    echo "Packages are missing, and so is apt-get. Install your system's equivalents of: ${packages[*]}"
  elif ! can_become_root; then
    echo "Packages are missing, and sudo is missing or needs a password. Run as root: apt-get install ${packages[*]}"
  fi
  if [[ $(. /etc/os-release 2>/dev/null && echo "${ID:-}") == ubuntu ]]; then
    [[ ${packages[*]} != *chromium* ]] || echo "Ubuntu has Chromium only as a snap. Install Chrome, and set CHROMIUM to its path."
    [[ ${packages[*]} != *firefox* ]] || echo "Ubuntu has no package firefox-esr. Install Firefox, and set FIREFOX to its path."
  fi
}
