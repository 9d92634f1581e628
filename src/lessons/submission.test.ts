/** Tests that submissions survive the ways in which students send them, and that damage is detected. */
import { describe, expect, it } from 'vitest';
import type { HomeworkSubmission } from './submission';
import { decodeSubmission, encodeSubmissionLink, formatSubmissionFile } from './submission';

const SUBMISSION: HomeworkSubmission = {
  v: 1,
  lesson: 'Homework 1',
  studentId: 's1234567',
  name: 'Zoë Müller',
  createdAtMs: 1_790_000_000_000,
  answers: [
    { questionId: 'Messages', instanceHash: 'a1b2c3d4', response: { type: 'number', value: 15 } },
    { questionId: 'Leader', instanceHash: 'b1b2c3d4', response: { type: 'node', value: null } },
    { questionId: 'Voters', instanceHash: 'c1b2c3d4', response: { type: 'nodes', value: ['n1'] } },
    { questionId: 'Skipped', instanceHash: 'd1b2c3d4' },
    {
      questionId: 'Crash it',
      instanceHash: 'e1b2c3d4',
      commands: [{ atMs: 500, do: 'crash', node: 'n5', origin: 'hand' }],
    },
  ],
};
const encoded = encodeSubmissionLink(SUBMISSION);
const fragment = encoded.ok ? encoded.value : '';

describe('a submission', () => {
  it.each([
    ['a URL', `https://example.org/${fragment}`],
    ['a file', formatSubmissionFile(SUBMISSION)],
    ['a wrapped, quoted link', `Hi\n> ${fragment.replace(/.{60}/g, '$&\n> ')}\nAda`],
  ])('is decoded from %s', (_, text) => {
    expect(decodeSubmission(text)).toEqual({ ok: true, value: SUBMISSION });
  });

  it('is never decoded to other answers if one character changes', () => {
    for (let at = 3; at < fragment.length; at += 3) {
      const other = fragment[at] === 'A' ? 'B' : 'A';
      const decoded = decodeSubmission(fragment.slice(0, at) + other + fragment.slice(at + 1));
      expect(decoded.ok ? decoded.value : SUBMISSION).toEqual(SUBMISSION);
    }
    expect(decodeSubmission(fragment.slice(0, -10)).ok).toBe(false);
  });
});
