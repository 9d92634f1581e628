/**
 * Runs each `*.precomputed.ts` module during the build, and bundles the values that it exports instead of its code. The
 * development server and the unit tests run such a module like any other, so it never needs regenerating.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundle } from './bundle.mjs';

/**
 * @param {string} file
 * @returns {Promise<Record<string, unknown>>} its exports
 */
async function evaluate(file) {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-'));
  try {
    const output = join(folder, 'module.mjs');
    await bundle(file, output);
    return await import(pathToFileURL(output).href);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Throws on a value that JSON would silently drop or change.
 * @param {string} key
 * @param {unknown} value
 */
function requireJson(key, value) {
  const isLost =
    typeof value === 'function' ||
    value instanceof Map ||
    value instanceof Set ||
    (typeof value === 'number' && !Number.isFinite(value));
  if (isLost) throw new Error(`The precomputed value of "${key}" cannot be written as JSON.`);
  return value;
}

/** @returns {import('vite').Plugin} */
export function createPrecomputePlugin() {
  return {
    name: 'conclave:precompute',
    apply: 'build',
    load: {
      filter: { id: /\.precomputed\.ts$/ },
      async handler(file) {
        // Browsers parse JSON faster than the same data as code.
        const lines = Object.entries(await evaluate(file)).map(
          ([name, value]) =>
            `export const ${name} = /* @__PURE__ */ JSON.parse(${JSON.stringify(JSON.stringify(value, requireJson))});`,
        );
        return lines.join('\n');
      },
    },
  };
}
