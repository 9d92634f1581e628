/** Serves a folder of built files by Node alone, with the headers that the build wrote for hosts beside them. */
import { once } from 'node:events';
import { createReadStream, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, relative, resolve, sep } from 'node:path';

/** @type {Readonly<Record<string, string>>} */
const TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.md': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.woff2': 'font/woff2',
};

/**
 * Reads a host's `_headers` file: addresses, `*` at the end for all below, each with its lines `  Name: value`.
 * @param {string} text
 * @returns {(address: string) => Record<string, string>} the headers of what is served there
 */
export function headersIn(text) {
  const rules = text.split(/^(?=\S)/m).map((rule) => {
    const lines = [...rule.matchAll(/^ +([\w-]+): (.+)$/gm)];
    const headers = Object.fromEntries(lines.map(([, name = '', value = '']) => [name, value]));
    return { for: rule.split('\n', 1)[0]?.trim() ?? '', headers };
  });
  return (address) => {
    const found = rules.filter((rule) =>
      rule.for.endsWith('*') ? address.startsWith(rule.for.slice(0, -1)) : address === rule.for,
    );
    return Object.assign({}, ...found.map(({ headers }) => headers));
  };
}

/**
 * The file that an address means; null where there is none inside the folder.
 * @param {string} folder absolute
 * @param {string} address as it stands in the request
 */
export function fileAt(folder, address) {
  let path = address.replace(/[?#].*$/s, '');
  try {
    path = decodeURIComponent(path);
  } catch {
    // Half a character is the name of no file.
    return null;
  }
  if (path.includes('\0')) return null;
  const file = resolve(folder, `.${path.endsWith('/') ? `${path}index.html` : path}`);
  const isInside = file.startsWith(folder + sep);
  return isInside && statSync(file, { throwIfNoEntry: false })?.isFile() ? file : null;
}

/**
 * @typedef {object} Served
 * @property {string} host
 * @property {number} port
 * @property {string} [opening] what stands behind the address of the page for whoever asks for `/`
 * @property {Readonly<Record<string, string>>} [documents] served beside the files, by address
 */

/**
 * Serves `folder` until the server is closed. Rejects where it cannot listen.
 * @param {string} folder absolute, with `_headers`
 * @param {Served} how
 * @returns {Promise<import('node:http').Server>}
 */
export async function serve(folder, { host, port, opening = '', documents = {} }) {
  const headersOf = headersIn(readFileSync(join(folder, '_headers'), 'utf8'));
  const server = createServer((request, response) => {
    let headers = headersOf('/');
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    if (isRead && opening !== '' && request.url === '/') {
      response.writeHead(302, { ...headers, Location: `/index.html${opening}` }).end();
      return;
    }
    const document = isRead ? documents[request.url ?? '/'] : undefined;
    if (document !== undefined) {
      response.writeHead(200, { ...headers, 'Content-Type': TYPES['.json'] }).end(document);
      return;
    }
    const file = isRead ? fileAt(folder, request.url ?? '/') : null;
    if (file === null) {
      const [code, words] = isRead ? [404, 'Not found'] : [405, 'Method not allowed'];
      response.writeHead(code, { ...headers, 'Content-Type': 'text/plain' }).end(words);
      return;
    }
    // By the file and not by how it was asked for, which may be written in many ways.
    headers = headersOf(`/${relative(folder, file).replaceAll(sep, '/')}`);
    response.writeHead(200, {
      ...headers,
      'Content-Type': TYPES[extname(file)] ?? 'application/octet-stream',
      // What stands in `assets` has its content in its name.
      'Cache-Control': file.startsWith(join(folder, 'assets') + sep)
        ? 'max-age=31536000, immutable'
        : 'no-cache',
    });
    if (request.method === 'HEAD') response.end();
    // A file that went away meanwhile breaks off the answer, which the browser tells.
    else
      createReadStream(file)
        .on('error', (error) => response.destroy(error))
        .pipe(response);
  });
  server.listen({ host, port, exclusive: true });
  await once(server, 'listening');
  return server;
}
