/** Tests that the LMS's time, and not the student's clock, decides which submission counts. */
import { strToU8, zipSync } from 'fflate';
import { beforeAll, describe, expect, it } from 'vitest';
import { findAssignment } from '../../assignments/assignmentCatalog';
import type { LoadedLesson } from '../../lessons/readLesson';
import { collectPrograms } from '../programs/collectPrograms';
import {
  changeAnswer,
  gradeAtOnce,
  loadSampleHomework,
  solveHomework,
  toSubmissionUrl,
} from '../testing/sampleHomework';
import type { InputFile } from './submissionFiles';

const [MONDAY, TUESDAY] = ['2026-11-30T23:50', '2026-12-01T08:05'];
const MOODLE = 'Zoë Ek_31_assignsubmission_file';

type Entry = readonly [name: string, content: string | Uint8Array, mtime?: string];

const zip = (...entries: readonly Entry[]): Uint8Array =>
  zipSync(
    Object.fromEntries(
      entries.map(([name, content, mtime = MONDAY]) => [
        name,
        [typeof content === 'string' ? strToU8(content) : content, { mtime }],
      ]),
    ),
  );

describe('homework', () => {
  let lesson: LoadedLesson;
  /** The first attempt earns 4 points, and its clock is ahead. The second earns 6. */
  let first: string, second: string;
  beforeAll(async () => {
    lesson = await loadSampleHomework();
    const solved = await solveHomework(lesson, 'z3100');
    const wrong = changeAnswer(solved, 0, { response: { type: 'number', value: 999 } });
    [first, second] = [toSubmissionUrl({ ...wrong, createdAtMs: 9e12 }), toSubmissionUrl(solved)];
  });
  const grade = async (path: string, content: InputFile['content']): Promise<unknown[]> =>
    (await gradeAtOnce(lesson, [{ path, content }])).students.map(({ total }) => total);

  it.each([
    ['Moodle', `${MOODLE}/b.txt`, `${MOODLE}/a.txt`],
    [
      'Brightspace',
      '31-9 - Zoë Ek - Nov 30, 2026 1150 PM - a.txt',
      '31-9 - Zoë Ek - Dec 1, 2026 805 AM - a.txt',
    ],
    [
      'Blackboard',
      'HW_zek_attempt_2026-11-30-23-50-10_b.txt',
      'HW_zek_attempt_2026-11-30-23-50-40_a.txt',
    ],
  ])('follows the time of %s', async (_, earlier, later) => {
    expect(await grade('all.zip', zip([earlier, first], [later, second, TUESDAY]))).toEqual([6]);
  });

  it('dates a student’s own ZIP file by its upload', async () => {
    const own = zip(['a.txt', first, '2030-01-01T10:00']);
    const all = zip([`${MOODLE}/own.zip`, own], [`${MOODLE}/a.txt`, second, TUESDAY]);
    expect(await grade('all.zip', all)).toEqual([6]);
  });

  it.each([
    ['Completed', '30 November 2026  11:50 PM', '1 December 2026  8:05 AM'],
    [
      'Last modified (submission)',
      'Monday, 30 November 2026, 11:50 PM',
      'Tuesday, 1 December 2026, 8:05 AM',
    ],
    ['submitted', '2026-11-30 23:50:10 UTC', '2026-11-30 23:50:40 UTC'],
    ['Timestamp', '2026-11-30T23:50:10.250Z', '2026-11-30T23:50:10.750Z'],
    ['Timestamp', '2026-12-01T09:00:00+05:30', '2026-11-30T23:00:00-0500'],
    ['Timestamp', '2026/11/01 1:40:00 AM PDT', '2026/11/01 1:10:00 AM PST'],
    ['Timestamp', '2026/10/25 2:40:00 AM GMT+2', '2026/10/25 2:10:00 AM GMT+1'],
    ['Timestamp', '2026/11/30 11:00:00 AM IST', '2026/11/30 1:00:00 PM IST'],
    ['Timestamp', '2026-11-30', '2026-12-01'],
    ['Timestamp', '11/30/2026 23:50:00', '12/1/2026 8:05:00'],
    ['Timestamp', '30.11.2026 23:50', '01.12.2026 08:05'],
    // Whether the day or the month comes first, the second is later.
    ['Timestamp', '3/4/2026 10:00:00', '3/5/2026 9:00:00'],
  ])('follows the column %s', async (column, earlier, later) => {
    const table = `ID number,${column},Response\nz3100,"${later}",${second}\nz3100,"${earlier}",${first}`;
    expect(await grade('quiz.csv', table)).toEqual([6]);
  });

  it.each([
    ['2026-12-01 08:05', []],
    ['01/12/2026 08:05', [expect.stringContaining("the student's clock decided")]],
  ])('says whether the student’s clock decided, given %s', async (time, notes) => {
    const content = `ID number,Submitted,Response\nz3100,2026-11-30 23:50,${first}\nz3100,${time},${second}`;
    const { students } = await gradeAtOnce(lesson, [{ path: 'quiz.csv', content }]);
    expect(students[0]!.notes.slice(1)).toEqual(notes);
  });

  it.each([
    ['3/4/2026 10:00', '4/3/2026 10:00', '', 4, 'The day or the month may come first in "3/4/2026'],
    ['3/4/2026 10:00', '4/3/2026 10:00', '4/13/2026 10:00', 6, 'The latest'],
    ['4/3/2026 10:00', '3/4/2026 10:00', '13/4/2026 10:00', 6, 'The latest'],
    ['4/13/2026 10:00', '14/4/2026 10:00', '', 4, '"4/13/2026 10:00" could not be read'],
    ['2026-04-03 10:00 IST', '2026-04-03 11:00 UTC', '', 4, 'IST" could not be read'],
  ])('orders %s and %s, given a classmate’s %j', async (one, other, third, total, note) => {
    const content = `Name,Timestamp,Response\nZoë Ek,${one},${first}\nZoë Ek,${other},${second}\nBo Li,${third},`;
    const { students } = await gradeAtOnce(lesson, [{ path: 'form.csv', content }]);
    const student = students.find(({ id }) => id === 'z3100');
    expect([student?.total, student?.notes.at(-1)]).toEqual([total, expect.stringContaining(note)]);
  });

  it.each([
    ['files of one upload', `${MOODLE}/a.txt`, `${MOODLE}/b.txt`, MONDAY],
    ['online text', `${MOODLE}/a.txt`, 'Zoë Ek_31_assignsubmission_onlinetext/a.html', TUESDAY],
    ['Canvas', 'ekzoe_31_900_a.txt', 'ekzoe_31_901_b.txt', TUESDAY],
  ])('has only the student’s clock for %s', async (_, one, other, mtime) => {
    expect(await grade('all.zip', zip([one, first], [other, second, mtime]))).toEqual([4]);
  });
});

it.each([
  ['Moodle', `${MOODLE}/ring.js`, `${MOODLE}/ring.js`],
  [
    'Brightspace',
    '31-9 - Zoë Ek - Nov 30, 2026 1150 PM - ring.js',
    '31-9 - Zoë Ek - Dec 1, 2026 805 AM - ring.js',
  ],
])('tests the later program from two downloads of %s, in either order', (_, earlier, later) => {
  const downloads = [
    { path: 'old.zip', content: zip([earlier, 'old']) },
    { path: 'new.zip', content: zip([later, 'new', TUESDAY]) },
  ];
  for (const files of [downloads, downloads.toReversed()])
    expect(
      collectPrograms(files, null, { assignment: findAssignment('ring')! }).programs,
    ).toMatchObject([{ program: 'new' }]);
});
