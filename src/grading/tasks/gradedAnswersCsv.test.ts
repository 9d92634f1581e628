/**
 * Tests the CSV export of graded answers: one row per answer, with no formula or cell injection
 * from untrusted text.
 */
import { expect, it } from 'vitest';
import { formatGradedAnswersCsv } from './gradedAnswersCsv';

it('writes one row per answer and escapes spreadsheet formulas', () => {
  const right = { task: 'Crash it', solved: true, event: 12, atMs: -1.5, acts: 1, link: '#s=a' };
  const why = 'The link is corrupted, so it was not graded.';
  const none = {
    task: null,
    solved: false,
    event: null,
    atMs: null,
    acts: null,
    link: '#s=b',
    why,
  };
  const names = ['Ada', '=HYPERLINK("x")', '+1', '-2', '@x', '\tx', '\rx', ' =1', 'a "b"\nc'];
  const rows = formatGradedAnswersCsv([
    ...names.map((by) => ({ ...right, by, note: '' })),
    { ...none, by: '', note: 'Bob, Cy' },
  ]);
  expect(rows.split('\r\n')).toEqual([
    'by,note,task,solved,event,atMs,acts,why,link',
    'Ada,,Crash it,true,12,-1.5,1,,#s=a',
    `"'=HYPERLINK(""x"")",,Crash it,true,12,-1.5,1,,#s=a`,
    ...["'+1", "'-2", "'@x", "'\tx", `"'\rx"`, "' =1", '"a ""b""\nc"'].map(
      (by) => `${by},,Crash it,true,12,-1.5,1,,#s=a`,
    ),
    `,"Bob, Cy",,false,,,,"${why}",#s=b`,
    '',
  ]);
});

it("appends the input's columns and renames duplicate column names", () => {
  const answer = {
    by: '',
    task: null,
    solved: false,
    event: null,
    atMs: null,
    acts: null,
    link: '',
  };
  const csv = formatGradedAnswersCsv([
    { ...answer, note: 'a;=1+1;b', columns: { '=ID': '007', note: 'late' } },
    { ...answer, note: 'Bob' },
  ]);
  expect(csv.split('\r\n')).toEqual([
    "by,note,task,solved,event,atMs,acts,why,link,'=ID,note (input)",
    `,"a;'=1+1;b",,false,,,,,,007,late`,
    ',Bob,,false,,,,,,,',
    '',
  ]);
});
