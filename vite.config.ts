/**
 * How the page is built, served and unit-tested. The production build works from any folder, sends
 * nothing to anyone and carries its own Content Security Policy.
 */
import react from '@vitejs/plugin-react';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import type { ViteUserConfig } from 'vitest/config';
import { BROWSER_TARGETS } from './scripts/lib/browserTargets.mjs';
import { headersFile, pagePolicy } from './scripts/lib/csp.mjs';
import { embedPage } from './scripts/lib/embed.mjs';
import { createLicensesPlugin } from './scripts/lib/licenses.mjs';
import { offlineWorker } from './scripts/lib/offline.mjs';
import { oneFile } from './scripts/lib/oneFile.mjs';
import { headersIn } from './scripts/lib/serve.mjs';

/** Puts the policy into the built page, before anything it governs, and writes `_headers` for hosts. */
function contentSecurityPolicy(): Plugin {
  return {
    name: 'conclave:content-security-policy',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (html) => {
        const charset = '<meta charset="utf-8" />';
        if (!html.includes(charset)) throw new Error(`index.html must contain ${charset}`);
        const meta = `<meta http-equiv="Content-Security-Policy" content="${pagePolicy()}" />`;
        return html.replace(charset, `${charset}\n    ${meta}`);
      },
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: '_headers', source: headersFile() });
    },
  };
}

/** Previews the page with the headers that hosts send. */
function previewHeaders(): Plugin {
  return {
    name: 'conclave:preview-headers',
    configurePreviewServer({ middlewares }) {
      const headersOf = headersIn(headersFile());
      middlewares.use(({ url = '/' }, response, next) => {
        const [address = '/'] = url.split(/[?#]/);
        response.setHeaders(new Map(Object.entries(headersOf(address))));
        next();
      });
    },
  };
}

/** The letters that the first frame is written in. */
const FIRST_FONTS = /(next|mono)-latin-wght-normal.*\.woff2$/;

/** Has them fetched beside the page's script, instead of after the style sheet. */
function preloadFonts(): Plugin {
  return {
    name: 'conclave:preload-fonts',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (_, { bundle = {} }) => {
        const fonts = Object.keys(bundle).filter((name) => FIRST_FONTS.test(name));
        if (fonts.length !== 2) throw new Error('not the two fonts of the first frame to preload');
        return fonts.map((name) => ({
          tag: 'link',
          attrs: {
            rel: 'preload',
            as: 'font',
            type: 'font/woff2',
            crossorigin: true,
            href: `./${name}`,
          },
          injectTo: 'head' as const,
        }));
      },
    },
  };
}

const createSiteConfig = (): ViteUserConfig => ({
  base: './',
  // One page and nothing else: an unknown address is a 404, not the page again.
  appType: 'mpa',
  plugins: [
    react(),
    createLicensesPlugin(),
    contentSecurityPolicy(),
    preloadFonts(),
    previewHeaders(),
    embedPage(),
    offlineWorker(),
  ],
  build: {
    target: BROWSER_TARGETS,
    assetsInlineLimit: 0,
    // Every browser we name preloads modules itself; the fallback would be bytes of the first load.
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    // Weighed by `npm run size`, compressed, as a browser fetches it.
    chunkSizeWarningLimit: 800,
    // Keeps what the entry point imports statically in one chunk, however many lazy chunks share its modules.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'first', tags: ['$initial'] }] } },
    },
  },
  worker: { format: 'es' },
  test: {
    include: ['src/**/*.test.{ts,tsx}', '{bench,scripts}/**/*.test.ts'],
    environment: 'node',
    css: { include: [/\.css\?raw$/] },
    // Files share two threads and what these have loaded: a test puts back what it changes.
    pool: 'threads',
    isolate: false,
    maxWorkers: 2,
    testTimeout: 60_000,
    coverage: {
      provider: 'v8',
      include: ['src/**/*.{ts,tsx}'],
      reporter: ['text-summary', 'html'],
    },
  },
});

/** `npm run build:file`: a single HTML file that works without a server. */
const createSingleFileConfig = (): ViteUserConfig => ({
  base: './',
  define: { 'import.meta.env.CONCLAVE_ONE_FILE': 'true' },
  plugins: [
    react(),
    createLicensesPlugin(),
    oneFile('conclave.html', { output: { codeSplitting: false } }),
  ],
  build: {
    target: BROWSER_TARGETS,
    outDir: 'dist-file',
    reportCompressedSize: false,
    chunkSizeWarningLimit: 10_000,
  },
});

export default defineConfig(({ mode }) =>
  mode === 'file' ? createSingleFileConfig() : createSiteConfig(),
);
