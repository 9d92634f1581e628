/** Tests which programs count as equal. */
import { expect, it } from 'vitest';
import { PROGRAM_EXAMPLES, PYTHON_EXAMPLES } from '../../programs/examples';
import { findAssignment } from '../../assignments/assignmentCatalog';
import { flagEqualPrograms } from './flagEqualPrograms';

const bully = findAssignment('bully')!;
const flag = (files: Record<string, string>) =>
  [
    ...flagEqualPrograms(
      bully,
      Object.entries(files).map(([name, program]) => ({ name, file: name, program })),
    ),
  ].map(([name, text]) => `${name} = ${text.split('equals ')[1]}`);

it('recognizes a disguised example in either language', () => {
  const disguise = (source: string) =>
    source
      .replaceAll(/election/gi, 'poll')
      .replaceAll(/\b(state|self)\b/g, 's')
      .replaceAll('  ', '\t')
      .replaceAll('\n', '\r\n\r\n');
  expect(
    flag({
      'a.js': disguise(`/* Mine */ ${PROGRAM_EXAMPLES.bully.replaceAll(/\/\/.*|;$/gm, '')}`),
      'b.py': disguise(`"""Mine"""\n${PYTHON_EXAMPLES.bully.replaceAll(/#.*/g, '')}`),
    }),
  ).toEqual(['a.js = the built-in example "bully".', 'b.py = the built-in example "bully".']);
});

it('tells programs apart by their operators, numbers and blocks', () => {
  expect(
    flag({
      'a.py': 'if a > 1:\n  f()\n  g()\n',
      'b.py': 'if (x > 1):\n    y()  # Mine\n    z()',
      'c.py': 'if a < 1:\n  f()\n  g()\n',
      'd.py': 'if a > 2:\n  f()\n  g()\n',
      'e.py': 'if a > 1:\n  f()\ng()\n',
    }),
  ).toEqual(['a.py = b.py.', 'b.py = a.py.']);
});

it('does not flag starters and empty files', () => {
  expect(flag({ 'a.js': bully.starter, 'b.js': bully.starter, 'c.js': '', 'd.js': '' })).toEqual(
    [],
  );
});
