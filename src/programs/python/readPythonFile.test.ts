/** Tests the download of CPython with a small stand-in, and the size of the real file. */
import { gzipSync } from 'fflate';
import { afterEach, expect, it, vi } from 'vitest';
import { PYTHON_FILE } from './pythonFile';
import { readPythonFile } from './readPythonFile';

const EMPTY_MODULE = [0, 97, 115, 109, 1, 0, 0, 0];
const PACKED = gzipSync(Uint8Array.of(...EMPTY_MODULE, 7, 8));
const FILE = { url: 'python.bin', packedBytes: PACKED.length, wasmBytes: 8, imageBytes: 2 };

afterEach(() => vi.unstubAllGlobals());

it.each([
  ['no connection', () => Promise.reject(new TypeError('Failed to fetch'))],
  ['an outage', async () => new Response(PACKED, { status: 503 })],
  ['a login page', async () => new Response('<p>Log in</p>'.repeat(9))],
  ['a truncated file', async () => new Response(PACKED.slice(0, -1))],
  ['a wrong checksum', async () => new Response(PACKED.with(-8, ~PACKED.at(-8)!))],
])('explains %s, and then bypasses the cache', async (_, fail) => {
  const fetchFile = vi.fn<() => Promise<Response>>(async () => new Response(PACKED));
  vi.stubGlobal('fetch', fetchFile.mockImplementationOnce(fail));
  await expect(readPythonFile(undefined, FILE)).rejects.toThrow('Python could not be downloaded');
  const progress: number[] = [];
  const { image } = await readPythonFile((bytes) => progress.push(bytes), FILE);
  expect([[...image], progress]).toEqual([[7, 8], [PACKED.length]]);
  expect(fetchFile).toHaveBeenLastCalledWith(FILE.url, { cache: 'reload' });
});

it('the download stays within its budget', () => {
  expect(PYTHON_FILE.packedBytes).toBeLessThan(6.5 * 2 ** 20);
});
