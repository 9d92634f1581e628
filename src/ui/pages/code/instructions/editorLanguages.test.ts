/** What the editor shows in each language comes from the tutorial's file and from the stub. */
import { closeBrackets, insertBracket } from '@codemirror/autocomplete';
import { insertNewlineAndIndent } from '@codemirror/commands';
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import type { Transaction } from '@codemirror/state';
import { expect, it } from 'vitest';
import tutorial from '../../../../../docs/tutorials/writing-an-algorithm.md?raw';
import { API_NAMES } from '../../../../programs/python/pythonSource';
import { API, PYTHON_API } from '../editor/apiMembers';
import { pythonSupport } from '../editor/pythonSupport';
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

/** Types as a user would, with automatic brackets and indentation. */
function typePython(keys: string): string {
  let state = EditorState.create({ extensions: [closeBrackets(), pythonSupport] });
  const dispatch = (transaction: Transaction) => void (state = transaction.state);
  for (const key of keys) {
    // An update parses for only 20 ms, and there is no view here to finish the work.
    ensureSyntaxTree(state, state.doc.length, Infinity);
    dispatch(state.update());
    if (key === '\n') insertNewlineAndIndent({ state, dispatch });
    else dispatch(insertBracket(state, key) ?? state.update(state.replaceSelection(key)));
  }
  return state.doc.toString();
}

it('typed Python gets no extra quotes, and a block ends after return', () => {
  expect(typePython('def f(x):\n"""Doc."""\nif x:\nreturn f("a")\nx = 1')).toBe(
    'def f(x):\n    """Doc."""\n    if x:\n        return f("a")\n    x = 1',
  );
  expect(typePython('def f(x):\nreturn max(x,\n1)')).toMatch(/\n {4,}1\)$/);
});

it('the tutorial shows one language', () => {
  const python = selectTutorialLanguage(tutorial, 'python');
  expect(python).not.toMatch(/\b(node|state)\.\w|`(null|undefined|from|[a-z]+[A-Z]\w*)`|=>/);
  expect(python).toContain('def start_election(self):');
  const javaScript = selectTutorialLanguage(tutorial, 'javascript');
  expect(javaScript).not.toMatch(/\bself\b/);
  expect(javaScript).toContain('function startElection(state, node)');
});
