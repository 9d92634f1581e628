/**
 * Unit tests for the released artifacts: the static server, the type declarations, the single-file build and the
 * embed page.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { getHeadersByPath, formatHeadersFile, buildPagePolicy } from './lib/csp.mjs';
import { addImportExtensions } from './lib/declarations.mjs';
import { fillEmbedTemplate, buildEmbedPolicy } from './lib/embedBuild.mjs';
import { appendLicenses } from './lib/licenses.mjs';
import { escapeInlineScript, buildSingleFilePolicy, inlineAssets } from './lib/singleFileBuild.mjs';
import { createSiteManifestPlugin } from './lib/siteManifestBuild.mjs';
import { LOOPBACK } from './lib/project.mjs';
import { resolveFile, parseHeadersFile, serve } from './lib/staticServer.mjs';

const folder = mkdtempSync(join(tmpdir(), 'conclave-served-'));
const site = join(folder, 'site');

beforeAll(() => {
  mkdirSync(join(site, 'assets'), { recursive: true });
  writeFileSync(join(site, 'index.html'), '<p>page</p>');
  writeFileSync(join(site, 'a lesson.json'), '{}');
  writeFileSync(join(site, 'assets/a1.js'), '1;');
  writeFileSync(join(site, '_headers'), '/*\n  X-One: a: b\n  X-Two: c\n');
  writeFileSync(join(folder, 'secret.txt'), 'secret');
  mkdirSync(`${site}-beside`);
  writeFileSync(join(`${site}-beside`, 'secret.txt'), 'secret');
});
afterAll(() => rmSync(folder, { recursive: true }));

describe('the static server', () => {
  it('lets any site frame embed.html, but not the main page', () => {
    const getHeaders = parseHeadersFile(formatHeadersFile());
    const all = getHeadersByPath()['/*'];
    expect(getHeaders('/embed.html')).toEqual(all);
    expect(getHeaders('/index.html')).toEqual({ ...all, ...getHeadersByPath()['/index.html'] });
    expect(getHeaders('/')['Content-Security-Policy']).toContain("frame-ancestors 'self'");
    expect(getHeaders('/assets/a.js')['Content-Security-Policy']).toBe(buildPagePolicy());
  });

  it('resolves a URL only to a file inside the folder', () => {
    expect(resolveFile(site, '/')).toBe(join(site, 'index.html'));
    expect(resolveFile(site, '/?lesson=x#s=1')).toBe(join(site, 'index.html'));
    expect(resolveFile(site, '/a%20lesson.json')).toBe(join(site, 'a lesson.json'));
    const others = ['/none', '/assets', '/assets/', '/%', '/a%00', '/../secret.txt'];
    const encoded = ['/..%2fsecret.txt', '/%2e%2e/secret.txt', '/../site-beside/secret.txt', ''];
    for (const address of [...others, ...encoded]) expect(resolveFile(site, address)).toBeNull();
  });

  it('sends the content type and headers, and accepts only GET and HEAD', async () => {
    const server = await serve(site, { host: LOOPBACK, port: 0 });
    const { port } = server.address() as AddressInfo;
    const request = (path: string, method = 'GET') =>
      fetch(`http://${LOOPBACK}:${port}${path}`, { method });
    const page = await request('/');
    expect([page.status, await page.text()]).toEqual([200, '<p>page</p>']);
    expect(page.headers.get('x-one')).toBe('a: b');
    expect(page.headers.get('content-type')).toBe('text/html; charset=utf-8');
    expect(page.headers.get('cache-control')).toBe('no-cache');
    expect((await request('/assets/a1.js')).headers.get('cache-control')).toContain('immutable');
    expect((await request('/none')).status).toBe(404);
    expect((await request('/', 'POST')).status).toBe(405);
    expect((await request('/', 'HEAD')).status).toBe(200);
    server.close();
    server.closeAllConnections();
  });
});

describe('the static server in classroom mode', () => {
  it('redirects to the chosen lesson and serves the lesson file', async () => {
    const opening = '?lesson=lesson.json';
    const documents = { '/lesson.json': '{"v":1}' };
    const server = await serve(site, { host: LOOPBACK, port: 0, opening, documents });
    const { port } = server.address() as AddressInfo;
    const base = `http://${LOOPBACK}:${port}`;
    const page = await fetch(`${base}/`);
    expect([page.url, await page.text()]).toEqual([`${base}/index.html${opening}`, '<p>page</p>']);
    expect(await (await fetch(`${base}/lesson.json`)).json()).toEqual({ v: 1 });
    server.close();
    server.closeAllConnections();
  });
});

describe('the type declarations', () => {
  it('get a .js extension on relative imports', () => {
    const text = `import type { A } from '../a/b';\nexport type * from "./c";\ntype D = import('./d').D;\nimport 'zod';`;
    const { rewritten, imports } = addImportExtensions(text, join('x', 'y'));
    expect(rewritten).toBe(
      `import type { A } from '../a/b.js';\nexport type * from "./c.js";\ntype D = import('./d.js').D;\nimport 'zod';`,
    );
    expect(imports).toEqual([join('x', 'a', 'b'), join('x', 'y', 'c'), join('x', 'y', 'd')]);
  });
});

describe('the single-file build', () => {
  const html =
    '<meta charset="utf-8" /><link rel="icon" href="./favicon.svg" /><link rel="stylesheet" href="./a.css">' +
    '<script type="module" crossorigin src="./a.js"></script>';

  it('inlines the script and styles, and allows them by hash', () => {
    const parts = { script: `a("$&</script><SCRIPT>")`, style: 'p{}', icon: '<svg/>' };
    const page = inlineAssets(html, parts);
    const code = `a("$&\\x3C/script>\\x3CSCRIPT>")`;
    expect(escapeInlineScript(parts.script)).toBe(code);
    expect(page).toContain(`<script type="module">${code}</script>`);
    expect(page).toContain('<style>p{}</style>');
    expect(page).toContain(`content="${buildSingleFilePolicy(code, 'p{}')}"`);
    expect(page).not.toMatch(/(href|src)="\.\//);
  });

  it('allows no unsafe source and no host', () => {
    expect(buildSingleFilePolicy('a', 'b')).toMatch(
      /^default-src 'none'; script-src 'sha256-[^ ]+' 'wasm-unsafe-eval'; /,
    );
    expect(buildSingleFilePolicy('a', 'b')).not.toMatch(/(?<!'wasm-)unsafe|https?:|\*|'self'/);
  });

  it('throws if the template lacks an element to replace', () => {
    const parts = { script: '', style: '', icon: '' };
    expect(() => inlineAssets(html.replace('stylesheet', 'x'), parts)).toThrow(/stylesheet/);
  });
});

it('license text cannot close the HTML comment that holds it', () => {
  expect(appendLicenses('<p>', 'a --> b --!> c\n')).toBe('<p><!--\na -- > b -- !> c\n-->\n');
});

describe('the embed page', () => {
  const html = readFileSync('src/embed.html', 'utf8');

  it('is self-contained, and its policy allows no external resource', () => {
    const page = fillEmbedTemplate(html, { script: 'a("</script>")', style: 'p{}' });
    expect(page).toContain('<style>p{}</style>');
    expect(page).toContain('<script>a("\\x3C/script>")</script>');
    expect(page).not.toMatch(/ (href|src)=|type="module"/);
    expect(buildEmbedPolicy('a', 'b')).not.toMatch(/unsafe|https?:|\*|'self'/);
  });

  it('throws if the template lacks an element to replace', () => {
    const parts = { script: '', style: '' };
    expect(() => fillEmbedTemplate(html.replace('</head>', ''), parts)).toThrow(/no <\/head>/);
  });
});

it.each(['assets/_k3.css', '.well-known/a.txt', '_images/a.webp'])(
  'the build refuses %s, which GitHub Pages would omit',
  async (fileName) => {
    const emit: Plugin = {
      name: 'emit',
      generateBundle() {
        for (const name of ['_headers', 'assets/a_b.js', fileName])
          this.emitFile({ type: 'asset', fileName: name, source: '' });
      },
    };
    const plugins = [emit, createSiteManifestPlugin()];
    await expect(
      build({
        root: site,
        configFile: false,
        logLevel: 'silent',
        plugins,
        build: { write: false },
      }),
    ).rejects.toThrow(`GitHub Pages would omit ${fileName}. `);
  },
);
