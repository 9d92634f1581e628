/**
 * Every script imports this first, so that an old Node version gets a clear message instead of a stack trace.
 * `engines` is narrower because of the build tools, which the installed CLI does not need.
 */
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);

if (major < 20 || (major === 20 && minor < 19)) {
  console.error(
    `Conclave requires Node.js 20.19 or later, but found ${process.versions.node}. Upgrade Node.js and try again.`,
  );
  process.exit(1);
}
