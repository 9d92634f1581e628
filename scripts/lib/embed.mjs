/**
 * `embed.html`: a run in a page of another site. Such a frame may have no origin of its own (`sandbox="allow-scripts"`), and
 * then it can load no module, no font and nothing later on. So all stands in the page, as one classic script.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import react from '@vitejs/plugin-react';
import { build } from 'vite';
import { BROWSER_TARGETS } from './browserTargets.mjs';
import { appendLicenses, createLicensesPlugin, getLicenseText } from './licenses.mjs';
import { codeInPage, hashOf } from './oneFile.mjs';
import { ROOT } from './project.mjs';

const NAME = 'embed.html';
const TEMPLATE = 'src/embed.html';
const SOURCE = 'src/ui/app/embed/main.tsx';

/**
 * It may load nothing at all, from nowhere.
 * @param {string} script
 * @param {string} style
 */
export function embedPolicy(script, style) {
  return [
    "default-src 'none'",
    `script-src ${hashOf(script)}`,
    `style-src ${hashOf(style)}`,
    'font-src data:',
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types 'none'",
  ].join('; ');
}

/**
 * Puts script and style into the page, in place of what loads them while it is written.
 * @param {string} html
 * @param {{ script: string, style: string }} parts
 */
export function embedOfParts(html, { script, style }) {
  const code = codeInPage(script);
  const policy = `<meta http-equiv="Content-Security-Policy" content="${embedPolicy(code, style)}" />`;
  /** @type {readonly (readonly [string, string])[]} */
  const changes = [
    ['<meta charset="utf-8" />', `<meta charset="utf-8" />\n    ${policy}`],
    ['</head>', `<style>${style}</style>\n  </head>`],
    [`<script type="module" src="/${SOURCE}"></script>`, `<script>${code}</script>`],
  ];
  return changes.reduce((text, [place, what]) => {
    if (!text.includes(place)) throw new Error(`${NAME} has no ${place}`);
    return text.replace(place, () => what);
  }, html);
}

async function makePage() {
  const built = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    base: './',
    plugins: [react(), createLicensesPlugin()],
    build: {
      target: BROWSER_TARGETS,
      write: false,
      copyPublicDir: false,
      modulePreload: false,
      cssCodeSplit: false,
      assetsInlineLimit: () => true,
      chunkSizeWarningLimit: 10_000,
      rolldownOptions: {
        input: SOURCE,
        output: { format: 'iife', codeSplitting: false },
      },
    },
  });
  const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (built);
  const script = output.find((part) => part.type === 'chunk');
  const style = output.find((part) => part.fileName.endsWith('.css'));
  if (output.length !== 3 || script?.type !== 'chunk' || style?.type !== 'asset') {
    throw new Error(`${NAME} would need a file beside it: ${output.map((one) => one.fileName)}`);
  }
  const page = embedOfParts(readFileSync(join(ROOT, TEMPLATE), 'utf8'), {
    script: script.code,
    style: String(style.source),
  });
  return appendLicenses(page, getLicenseText(output));
}

/**
 * Writes the frame beside the page.
 * @returns {import('vite').Plugin}
 */
export function embedPage() {
  /** @type {Promise<string> | undefined} */
  let page;
  return {
    name: 'conclave:embed',
    configureServer({ middlewares }) {
      middlewares.use((request, _, next) => {
        if (request.url?.split('?')[0] === `/${NAME}`) request.url = `/${TEMPLATE}`;
        next();
      });
    },
    buildStart() {
      if (this.environment.mode !== 'build') return;
      page = makePage();
      // Whoever waits for it below is told.
      page.catch(() => {});
    },
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: NAME, source: (await page) ?? '' });
    },
  };
}
