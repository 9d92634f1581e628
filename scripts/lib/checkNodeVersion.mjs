/** Every script imports this first, so that an unsupported Node version gets a clear message instead of a stack trace. */
import { readFileSync } from 'node:fs';

/** @type {string} */
const SUPPORTED = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
  .engines.node;

/** The dependencies may not be installed, so this reads `^1.2.0` and `>=1.2.0` without a library. */
const RANGES = [...SUPPORTED.matchAll(/(\^|>=)(\d+)\.(\d+)/g)].map(([, sign, major, minor]) => ({
  major: Number(major),
  minor: Number(minor),
  isOpen: sign === '>=',
}));

/** @param {string} version */
export function isSupportedNode(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return RANGES.some((range) =>
    major === range.major ? minor >= range.minor : range.isOpen && major > range.major,
  );
}

if (!isSupportedNode(process.versions.node)) {
  const names = RANGES.map(({ major, minor, isOpen }) =>
    isOpen ? `or ${major}.${minor} and later` : `${major} (from ${major}.${minor})`,
  );
  console.error(
    `Conclave requires Node.js ${names.join(', ')}, but found ${process.versions.node}. Upgrade Node.js and try again.`,
  );
  process.exit(1);
}
