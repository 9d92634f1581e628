/** Python in the editor: highlighting, indentation, and help for `self` and the decorators. */
import type { Completion, CompletionContext } from '@codemirror/autocomplete';
import { python, pythonLanguage } from '@codemirror/lang-python';
import { indentService, indentUnit, syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import { createApiHelp, toCompletion, toOptions } from './apiHelp';
import { PYTHON_API } from './apiMembers';
import type { ApiMember } from './apiMembers';

const SELF_MEMBERS = [...PYTHON_API.Self, ...PYTHON_API.Variables];
const DECORATORS = PYTHON_API.Class.filter(({ name }) => /^on_(message|timer)$/.test(name));

function listOptions({ state, pos }: CompletionContext, before: string): readonly Completion[] {
  /** Lists the pattern's first group, except for the word at the cursor. */
  const listNames = (pattern: RegExp): ReadonlySet<string> =>
    new Set(
      [...state.doc.toString().matchAll(pattern)]
        .filter(({ index, 0: text }) => index + text.length !== pos)
        .map(([, name = '']) => name),
    );
  if (/\.(broadcast\(|send\([^,]+,)\s*['"]$/.test(before))
    return toOptions(listNames(/@on_message\(\s*['"]([^'"]+)/g), 'constant');
  if (/\.(set|cancel)_timer\(\s*['"]$/.test(before))
    return toOptions(listNames(/@on_timer\(\s*['"]([^'"]+)/g), 'constant');
  if (/Comment|String/.test(syntaxTree(state).resolveInner(pos, -1).name)) return [];
  if (/^\s*@$/.test(before)) return DECORATORS.map(toCompletion);
  if (/^from conclave import (.*, *)?$/.test(before))
    return [...toOptions(['Node'], 'class'), ...DECORATORS.map(toCompletion)];
  if (!/\bself\.$/.test(before)) return [];
  const own = [...listNames(/(?:\bself\.|^ +def (?!__))(\w+)/gm)].filter(
    (name) => !SELF_MEMBERS.some((member) => member.name === name),
  );
  return [...SELF_MEMBERS.map(toCompletion), ...toOptions(own, 'property')];
}

function findMember(
  _: EditorState,
  owner: string | undefined,
  name: string,
): ApiMember | undefined {
  const members = owner === 'self' ? SELF_MEMBERS : owner === undefined ? PYTHON_API.Class : [];
  return members.find((one) => one.name === name);
}

/** A block ends with these statements. */
const dedentAfterExit = indentService.of((context, pos) => {
  const { text, from } = context.lineAt(pos, -1);
  const isExit = /^\s+(return|raise|pass|break|continue)\b/.test(text);
  const statement = syntaxTree(context.state).resolveInner(pos, 0).name;
  if (context.simulatedBreak !== pos || !isExit || !/Statement$|^(Body|Script)$/.test(statement))
    return undefined;
  return Math.max(0, context.lineIndent(from) - context.unit);
});

export const pythonSupport = [
  // Closing triple quotes automatically would leave two extra quotes after a docstring that is typed in full.
  pythonLanguage.data.of({
    closeBrackets: { brackets: ['(', '[', '{', "'", '"'], stringPrefixes: ['f', 'r', 'b'] },
  }),
  python(),
  dedentAfterExit,
  indentUnit.of('    '),
  createApiHelp(pythonLanguage, listOptions, findMember),
];
