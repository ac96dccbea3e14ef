// Plain JavaScript, because it has to run on each old Node, also in a clone that has nothing installed.

/**
 * Ends the process with one sentence if Node is too old. Bun and Deno report a version of Node that they do not have.
 * @param {string} range The range of `engines`, such as `>=26.12`.
 */
export function requireNode(range) {
  const { node, bun, deno } = process.versions;
  const least = range.replace(">=", "");
  const [major, minor] = node.split(".").map(Number);
  const [leastMajor, leastMinor] = least.split(".").map(Number);
  if (bun || deno || (major - leastMajor || minor - leastMinor) >= 0) return;
  console.error(`Pulsewire needs Node ${least} or later, but this is Node ${node}.`);
  process.exit(1);
}
