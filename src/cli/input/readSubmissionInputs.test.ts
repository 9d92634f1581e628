/** Tests which files in a folder count as submissions. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { findAssignment } from '../../assignments/assignmentCatalog';
import { collectPrograms } from '../../grading/programs/collectPrograms';
import { readInputFiles } from '../../grading/submissions/submissionFiles';
import { readSubmissionInputs } from './readSubmissionInputs';
import { createProcessIo } from '../stdioAndFileAccess';

const folder = mkdtempSync(join(tmpdir(), 'conclave-submissions-'));
afterAll(() => rmSync(folder, { recursive: true }));
const OWN = ['.ada.js', 'bob/.ring.js', 'cy/.cache/old.js', 'cy/ring.js'];
for (const path of [...OWN, '.DS_Store', '._bob', '.git/config']) {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), 'function onMessage() {}');
}
mkdirSync(join(folder, 'empty'));

it('finds programs whose names start with a dot, but not the files of tools', async () => {
  const input = await readSubmissionInputs([folder], [], {
    ...createProcessIo(folder),
    log: () => undefined,
  });
  const files = collectPrograms(input, null, { assignment: findAssignment('ring')! }).programs.map(
    ({ file }) => file,
  );
  expect(files).toEqual(['.ada.js', 'bob/.ring.js', 'cy/ring.js', '']);
});

it(
  'reads such files as homework too, and names a symbolic link that it skips',
  { tags: ['full'] },
  async () => {
    symlinkSync('ring.js', join(folder, 'cy/copy.js'));
    const log = vi.fn<(line: string) => void>();
    const files = await readSubmissionInputs([folder], [], { ...createProcessIo(folder), log });
    expect([...readInputFiles(files)].map(({ path }) => path.replace(/^[^/]+\//, ''))).toEqual(OWN);
    expect(log.mock.calls).toEqual([[expect.stringMatching(/^Skipped: .*cy\/copy\.js/)]]);
  },
);
