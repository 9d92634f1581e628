/**
 * The page as one file that opens by a double click. A browser loads nothing beside a file it was given, so
 * scripts, styles, fonts and the code of the workers all stand in the page, under a policy that knows them by hash.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { BROWSER_TARGETS } from './browserTargets.mjs';
import { TRUSTED_TYPES_POLICY, reactAriaStyleHashes } from './csp.mjs';
import { LICENSES_FILE, appendLicenses, getLicenseText } from './licenses.mjs';
import { ROOT } from './project.mjs';

const WORKER = '?worker&url';

/** @param {string} text */
export const hashOf = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

/**
 * The code with nothing in it that a page takes for the end of its script. In strings and patterns, where alone
 * such words stand, it means the same.
 * @param {string} code
 */
export function codeInPage(code) {
  return code.replaceAll(/<(?=\/?script)/gi, '\\x3C');
}

/**
 * @param {string} script
 * @param {string} style
 */
export function filePolicy(script, style) {
  const constant = reactAriaStyleHashes().map((hash) => `'${hash}'`);
  return [
    "default-src 'none'",
    `script-src ${hashOf(script)}`,
    `style-src ${[hashOf(style), ...constant].join(' ')}`,
    'img-src data: blob:',
    'font-src data:',
    // The script holds their code.
    'worker-src data:',
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    `trusted-types ${TRUSTED_TYPES_POLICY}`,
  ].join('; ');
}

/**
 * Puts what belongs to the page into it, in place of the elements that would load it.
 * @param {string} html as it was built
 * @param {{ script: string, style: string, icon: string }} parts `icon`: an SVG
 */
export function pageOfParts(html, { script, style, icon }) {
  const code = codeInPage(script);
  const policy = `<meta http-equiv="Content-Security-Policy" content="${filePolicy(code, style)}" />`;
  /** @type {readonly (readonly [RegExp, string])[]} */
  const changes = [
    [/<meta charset="utf-8" \/>/, `<meta charset="utf-8" />\n    ${policy}`],
    [/href="[^"]*favicon\.svg"/, `href="data:image/svg+xml,${encodeURIComponent(icon)}"`],
    [/<link rel="stylesheet"[^>]*>/, `<style>${style}</style>`],
    [/<script type="module"[^>]*><\/script>/, `<script type="module">${code}</script>`],
  ];
  return changes.reduce((text, [place, what]) => {
    if (!place.test(text)) throw new Error(`the built page has no ${place.source}`);
    return text.replace(place, () => what);
  }, html);
}

/**
 * The code of a worker as one script.
 * @param {string} file
 * @param {import('vite').Rolldown.RolldownOptions} options
 */
async function workerCode(file, options) {
  const built = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    build: {
      target: BROWSER_TARGETS,
      write: false,
      copyPublicDir: false,
      modulePreload: false,
      rolldownOptions: { ...options, input: file },
    },
  });
  const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (built);
  if (output.length !== 1) throw new Error(`${file} is more than one script`);
  return output[0].code;
}

/**
 * Has the build write one page and nothing beside it.
 * @param {string} name of the file
 * @param {import('vite').Rolldown.RolldownOptions} options how scripts are made, those of workers too
 * @returns {import('vite').Plugin}
 */
export function oneFile(name, options) {
  return {
    name: 'conclave:one-file',
    enforce: 'post',
    config: () => ({
      build: {
        assetsInlineLimit: () => true,
        copyPublicDir: false,
        cssCodeSplit: false,
        modulePreload: false,
        rolldownOptions: options,
      },
    }),
    load: {
      order: 'pre',
      async handler(id) {
        if (!id.endsWith(WORKER)) return null;
        const code = JSON.stringify(await workerCode(id.slice(0, -WORKER.length), options));
        // Beside a page from a disk a browser starts no module from a blob, but from an address that holds it.
        return `export default 'data:text/javascript,' + encodeURIComponent(${code});`;
      },
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const licenses = getLicenseText(Object.values(bundle));
        delete bundle[LICENSES_FILE];
        /** @type {Record<string, string>} */
        const texts = {};
        for (const [file, part] of Object.entries(bundle)) {
          const kind = file.slice(file.lastIndexOf('.') + 1);
          if (texts[kind] !== undefined) throw new Error(`${file} is one ${kind} too many`);
          texts[kind] = part.type === 'chunk' ? part.code : String(part.source);
          delete bundle[file];
        }
        const { html = '', js: script = '', css: style = '', ...others } = texts;
        const left = Object.keys(others);
        if (left.length > 0)
          throw new Error(`the page would need a file beside it: ${left.join()}`);
        const icon = readFileSync(join(ROOT, 'public/favicon.svg'), 'utf8');
        const source = appendLicenses(pageOfParts(html, { script, style, icon }), licenses);
        this.emitFile({ type: 'asset', fileName: name, source });
      },
    },
  };
}
