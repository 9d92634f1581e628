/** Third-party license notices. Vite collects them from the packages that a bundle contains, fonts included. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { ROOT } from './project.mjs';

export const LICENSES_FILE = 'THIRD-PARTY-LICENSES.txt';

/**
 * Makes a build emit `LICENSES_FILE`.
 * @returns {import('vite').Plugin}
 */
export function createLicensesPlugin() {
  return {
    name: 'conclave:licenses',
    config: () => ({ build: { license: { fileName: LICENSES_FILE } } }),
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const file = findLicensesFile(Object.values(bundle));
        file.source = String(file.source)
          .replace(/^## seedrandom .*\n/m, (heading) => `${heading}\n${readAleaLicense()}`)
          .replace(/^## jszip .*\n/m, (heading) => `${readLicensesInsideJsZip()}${heading}`);
        if ([...this.getModuleIds()].some((id) => id.endsWith('pythonFile.ts')))
          file.source += readPythonLicenses();
      },
    },
  };
}

/** seedrandom has no license file for Vite to find. The one module that we use carries its license as a header. */
function readAleaLicense() {
  const source = readFileSync(
    createRequire(import.meta.url).resolve('seedrandom/lib/alea.js'),
    'utf8',
  );
  const header = /^\/\/ Copyright.*\n(\/\/.*\n)+/m.exec(source)?.[0];
  if (header === undefined) throw new Error('seedrandom/lib/alea.js has no license header.');
  return header.replaceAll(/^\/\/ ?/gm, '');
}

/** JSZip's browser build contains these packages, which Vite therefore does not see. */
function readLicensesInsideJsZip() {
  const require = createRequire(import.meta.url);
  /** @param {string} path */
  const read = (path) => readFileSync(require.resolve(path), 'utf8');
  const zlib = /^\/\/ \(C\).*\n(\/\/.*\n)+/m.exec(read('pako/lib/zlib/deflate.js'))?.[0];
  if (zlib === undefined) throw new Error('pako/lib/zlib/deflate.js has no license header.');
  return Object.entries({
    immediate: read('immediate/LICENSE.txt'),
    lie: read('lie/license.md'),
    pako: `${read('pako/LICENSE')}\n${zlib.replaceAll(/^\/\/ ?/gm, '')}`,
    setimmediate: read('setimmediate/LICENSE.txt'),
  })
    .map(([name, text]) => `## ${name} (part of jszip)\n\n${text.trim()}\n\n`)
    .join('');
}

/** Vite does not see this package, which has no license file either. Review the notices when you upgrade it. */
function readPythonLicenses() {
  const { version, license } = createRequire(import.meta.url)('pyodide/package.json');
  const notices = readFileSync(join(ROOT, 'scripts/lib/pythonLicenses.txt'), 'utf8');
  return `\n## pyodide - ${version} (${license})\n\n${notices}`;
}

/** @param {readonly import('vite').Rolldown.OutputBundle[string][]} files */
function findLicensesFile(files) {
  const file = files.find(({ fileName }) => fileName === LICENSES_FILE);
  if (file?.type !== 'asset') throw new Error(`The build did not produce ${LICENSES_FILE}.`);
  return file;
}

/** @param {readonly import('vite').Rolldown.OutputBundle[string][]} files the output of a build with the plugin */
export function getLicenseText(files) {
  return String(findLicensesFile(files).source);
}

/**
 * Appends the notices as a comment, for a self-contained page that may be copied without any other file.
 * @param {string} html
 * @param {string} licenses
 */
export function appendLicenses(html, licenses) {
  return `${html}<!--\n${licenses.replaceAll(/--(?=!?>)/g, '-- ')}-->\n`;
}
