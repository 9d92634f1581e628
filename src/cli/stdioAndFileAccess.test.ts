/** Tests that users' text cannot send escape sequences to a terminal. */
import { afterEach, expect, it, vi } from 'vitest';
import { createProcessIo } from './stdioAndFileAccess';

const ROW = 'u1,\u001b[2JAda\u009b1m\rBob\t5\r\n';
const SAFE_ROW = 'u1, [2JAda 1m Bob\t5\r\n';
const { isTTY } = process.stdout;
afterEach(() => {
  process.stdout.isTTY = isTTY;
  vi.restoreAllMocks();
});

it.each([
  [true, SAFE_ROW],
  [false, ROW],
])('removes control characters from stdout only if it is a terminal (%s)', (isTerminal, text) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  process.stdout.isTTY = isTerminal;
  createProcessIo('.').out(ROW);
  expect(write.mock.calls).toEqual([[text]]);
});

it('removes control characters from messages', () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  createProcessIo('.').log(ROW);
  expect(write.mock.calls).toEqual([[`${SAFE_ROW}\n`]]);
});
