/** What the editor shows in each language comes from the tutorial's file and from the stub. */
import { expect, it } from 'vitest';
import tutorial from '../../../../docs/writing-an-algorithm.md?raw';
import { API_NAMES } from '../../../programs/python/pythonSource';
import { API, PYTHON_API } from './apiMembers';
import { selectTutorialLanguage } from './selectTutorialLanguage';

it("the stub has the members of JavaScript's node", () => {
  const names = PYTHON_API.Self.map(({ name }) => name);
  expect(names).toEqual(
    API.Node.map(({ name }) => name.replace(/[A-Z]/, (letter) => `_${letter.toLowerCase()}`)),
  );
  expect(names).toEqual(API_NAMES);
  expect(
    Object.values(PYTHON_API)
      .flat()
      .map(({ signature }) => signature),
  ).toEqual(
    expect.arrayContaining([
      'id: int',
      'leader: int | None',
      'send(to: int, type: str, **fields: Any)',
      'on_timer(name: str)',
    ]),
  );
});

it('the tutorial shows one language', () => {
  const python = selectTutorialLanguage(tutorial, 'python');
  expect(python).not.toMatch(/\b(node|state)\.\w|`(null|undefined|from|[a-z]+[A-Z]\w*)`|=>/);
  expect(python).toContain('def start_election(self):');
  const javaScript = selectTutorialLanguage(tutorial, 'javascript');
  expect(javaScript).not.toMatch(/\bself\b/);
  expect(javaScript).toContain('function startElection(state, node)');
});
