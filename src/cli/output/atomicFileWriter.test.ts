/**
 * An output file keeps its old content until the new content is complete, and no temporary file
 * remains. The tests need symbolic links, POSIX file modes and devices.
 *
 * @module-tag full
 */
import { chmodSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { openAtomicWriter } from './atomicFileWriter';

const folder = mkdtempSync(join(tmpdir(), 'sink-'));
afterAll(() => rmSync(folder, { recursive: true }));
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

it('replaces a file only when the new one is complete', async () => {
  writeFileSync(join(folder, 'old.csv'), 'old');
  chmodSync(join(folder, 'old.csv'), 0o640);
  symlinkSync('old.csv', join(folder, 'link.csv'));
  const sink = await openAtomicWriter(join(folder, 'link.csv'));
  expect(readdirSync(folder).sort()).toEqual(['link.csv', 'old.csv']);
  await sink.line('new');
  expect(read('old.csv')).toBe('old');
  const listeners = process.listenerCount('SIGINT');
  await sink.close();
  expect(process.listenerCount('SIGINT')).toBe(listeners - 1);
  expect(read('old.csv')).toBe('new\n');
  expect(statSync(join(folder, 'old.csv')).mode & 0o777).toBe(0o640);
  expect(readdirSync(folder).sort()).toEqual(['link.csv', 'old.csv']);
});

it('creates an empty file and writes directly to a device', async () => {
  await (await openAtomicWriter(join(folder, 'empty.csv'))).close();
  expect(read('empty.csv')).toBe('');
  const device = await openAtomicWriter('/dev/null');
  await device.line('x');
  await device.close();
  expect(statSync('/dev/null').isFile()).toBe(false);
});

it('rejects an unwritable path when it is opened', async () => {
  await expect(openAtomicWriter(join(folder, 'none', 'x.csv'))).rejects.toMatchObject({
    code: 'ENOENT',
  });
  await expect(openAtomicWriter(folder)).rejects.toMatchObject({ code: 'EISDIR' });
});
