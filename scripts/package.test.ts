/** The parts of what people take away: the folder that is served, the types, the page as one file. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { headers, headersFile, pagePolicy } from './lib/csp.mjs';
import { withEndings } from './lib/declarations.mjs';
import { embedOfParts, embedPolicy } from './lib/embed.mjs';
import { appendLicenses } from './lib/licenses.mjs';
import { codeInPage, filePolicy, pageOfParts } from './lib/oneFile.mjs';
import { LOOPBACK } from './lib/project.mjs';
import { fileAt, headersIn, serve } from './lib/serve.mjs';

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

describe('what is served', () => {
  it('has the headers that the build writes for hosts: any site may frame the frame, and not the page', () => {
    const headersOf = headersIn(headersFile());
    const all = headers()['/*'];
    expect(headersOf('/embed.html')).toEqual(all);
    expect(headersOf('/index.html')).toEqual({ ...all, ...headers()['/index.html'] });
    expect(headersOf('/')['Content-Security-Policy']).toContain("frame-ancestors 'self'");
    expect(headersOf('/assets/a.js')['Content-Security-Policy']).toBe(pagePolicy());
  });

  it('is a file inside the folder and nothing else', () => {
    expect(fileAt(site, '/')).toBe(join(site, 'index.html'));
    expect(fileAt(site, '/?lesson=x#s=1')).toBe(join(site, 'index.html'));
    expect(fileAt(site, '/a%20lesson.json')).toBe(join(site, 'a lesson.json'));
    const others = ['/none', '/assets', '/assets/', '/%', '/a%00', '/../secret.txt'];
    const encoded = ['/..%2fsecret.txt', '/%2e%2e/secret.txt', '/../site-beside/secret.txt', ''];
    for (const address of [...others, ...encoded]) expect(fileAt(site, address)).toBeNull();
  });

  it('goes out with type and headers, for reading only', async () => {
    const server = await serve(site, { host: LOOPBACK, port: 0 });
    const { port } = server.address() as AddressInfo;
    const ask = (path: string, method = 'GET') =>
      fetch(`http://${LOOPBACK}:${port}${path}`, { method });
    const page = await ask('/');
    expect([page.status, await page.text()]).toEqual([200, '<p>page</p>']);
    expect(page.headers.get('x-one')).toBe('a: b');
    expect(page.headers.get('content-type')).toBe('text/html; charset=utf-8');
    expect(page.headers.get('cache-control')).toBe('no-cache');
    expect((await ask('/assets/a1.js')).headers.get('cache-control')).toContain('immutable');
    expect((await ask('/none')).status).toBe(404);
    expect((await ask('/', 'POST')).status).toBe(405);
    expect((await ask('/', 'HEAD')).status).toBe(200);
    server.close();
    server.closeAllConnections();
  });
});

describe('what is served to a class', () => {
  it('opens with what was named, and has its lesson beside the page', async () => {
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

describe('the types of the package', () => {
  it('name files as every resolution of modules finds them', () => {
    const text = `import type { A } from '../a/b';\nexport type * from "./c";\ntype D = import('./d').D;\nimport 'zod';`;
    const { written, named } = withEndings(text, join('x', 'y'));
    expect(written).toBe(
      `import type { A } from '../a/b.js';\nexport type * from "./c.js";\ntype D = import('./d.js').D;\nimport 'zod';`,
    );
    expect(named).toEqual([join('x', 'a', 'b'), join('x', 'y', 'c'), join('x', 'y', 'd')]);
  });
});

describe('the page as one file', () => {
  const html =
    '<meta charset="utf-8" /><link rel="icon" href="./favicon.svg" /><link rel="stylesheet" href="./a.css">' +
    '<script type="module" crossorigin src="./a.js"></script>';

  it('holds its parts as they are, under a policy that names them', () => {
    const parts = { script: `a("$&</script><SCRIPT>")`, style: 'p{}', icon: '<svg/>' };
    const page = pageOfParts(html, parts);
    const code = `a("$&\\x3C/script>\\x3CSCRIPT>")`;
    expect(codeInPage(parts.script)).toBe(code);
    expect(page).toContain(`<script type="module">${code}</script>`);
    expect(page).toContain('<style>p{}</style>');
    expect(page).toContain(`content="${filePolicy(code, 'p{}')}"`);
    expect(page).not.toMatch(/(href|src)="\.\//);
  });

  it('allows nothing unsafe and no host', () => {
    expect(filePolicy('a', 'b')).toMatch(/^default-src 'none'; script-src 'sha256-[^ ]+'; /);
    expect(filePolicy('a', 'b')).not.toMatch(/unsafe|https?:|\*|'self'/);
  });

  it('is refused where a part has no place', () => {
    const parts = { script: '', style: '', icon: '' };
    expect(() => pageOfParts(html.replace('stylesheet', 'x'), parts)).toThrow(/stylesheet/);
  });
});

it('license text cannot close the HTML comment that holds it', () => {
  expect(appendLicenses('<p>', 'a --> b --!> c\n')).toBe('<p><!--\na -- > b -- !> c\n-->\n');
});

describe('a run in a frame', () => {
  const html = readFileSync('src/embed.html', 'utf8');

  it('is one page that loads nothing, under a policy that allows nothing else', () => {
    const page = embedOfParts(html, { script: 'a("</script>")', style: 'p{}' });
    expect(page).toContain('<style>p{}</style>');
    expect(page).toContain('<script>a("\\x3C/script>")</script>');
    expect(page).not.toMatch(/ (href|src)=|type="module"/);
    expect(embedPolicy('a', 'b')).not.toMatch(/unsafe|https?:|\*|'self'/);
  });

  it('is refused where a part has no place', () => {
    const parts = { script: '', style: '' };
    expect(() => embedOfParts(html.replace('</head>', ''), parts)).toThrow(/no <\/head>/);
  });
});
