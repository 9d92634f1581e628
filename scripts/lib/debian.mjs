/** Installs Debian packages that the tests need. */
import { existsSync, readFileSync } from 'node:fs';
import { runCommand } from './project.mjs';

export const isRoot = process.getuid?.() === 0;

/** @returns {boolean} false on derivatives such as Ubuntu, whose browser packages only install snaps */
export function isDebian() {
  const file = '/etc/os-release';
  return existsSync(file) && /^ID=debian$/m.test(readFileSync(file, 'utf8'));
}

/**
 * @param {string} name of a Debian package
 * @param {string} reason printed before the installation, without a period
 */
export async function aptInstall(name, reason) {
  console.error(`${reason}: installing the Debian package \`${name}\` with apt-get.`);
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  await runCommand('apt-get', ['update', '-q'], { env });
  return runCommand('apt-get', ['install', '-y', '-q', '--no-install-recommends', name], { env });
}

/** @param {string} text */
export function getLastLine(text) {
  return text.trim().split('\n').at(-1) ?? '';
}
