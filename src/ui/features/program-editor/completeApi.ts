/** Completion and hover help for the program API. It relies on the usual parameter names, `node` and `state`. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import { API } from './apiMembers';
import type { ApiMember } from './apiMembers';

const MEMBERS: Readonly<Record<string, readonly ApiMember[] | undefined>> = {
  node: API.Node,
  state: API.State,
};

const toCompletion = ({ name, signature, doc, isMethod }: ApiMember): Completion => ({
  label: name,
  detail: signature.slice(name.length),
  info: doc,
  type: isMethod ? 'method' : 'property',
  boost: 1,
});

/** Lists the keys of the object that is the value of `key`, such as the message types in `onMessage`. */
function listHandlerNames(state: EditorState, key: string): readonly string[] {
  const names: string[] = [];
  syntaxTree(state).iterate({
    enter({ name, from, to, node }) {
      if (name !== 'PropertyDefinition') return;
      const owner = node.parent?.parent?.parent?.getChild('PropertyDefinition');
      if (owner && state.sliceDoc(owner.from, owner.to) === key)
        names.push(state.sliceDoc(from, to));
    },
  });
  return names;
}

function listOptions({ state, pos }: CompletionContext, before: string): readonly Completion[] {
  const toOptions = (names: Iterable<string>, type: string): Completion[] =>
    [...names].map((label) => ({ label, type }));
  if (/\.(broadcast\(|send\([^,]+,)\s*['"]$/.test(before))
    return toOptions(listHandlerNames(state, 'onMessage'), 'constant');
  if (/\.(set|cancel)Timer\(\s*['"]$/.test(before))
    return toOptions(listHandlerNames(state, 'onTimer'), 'constant');
  const syntax = syntaxTree(state).resolveInner(pos, -1);
  if (/Comment|String/.test(syntax.name)) return [];
  const owner = /\b(\w+)\.$/.exec(before)?.[1];
  if (owner === 'node') return API.Node.map(toCompletion);
  if (owner === 'console') return toOptions(['log'], 'method');
  if (owner === 'state') {
    const used = [...state.doc.toString().matchAll(/\bstate\.(\w+)/g)]
      .filter(({ index, 0: text }) => index + text.length !== pos)
      .map(([, name = '']) => name)
      .filter((name) => !API.State.some((member) => member.name === name));
    return [...API.State.map(toCompletion), ...toOptions(new Set(used), 'property')];
  }
  const isProgramKey =
    syntax.name === 'PropertyDefinition' &&
    syntax.parent?.parent?.parent?.name === 'ExportDeclaration';
  return isProgramKey ? API.Program.map(toCompletion) : [];
}

export function completeApi(context: CompletionContext): CompletionResult | null {
  const { state, pos } = context;
  const from = context.matchBefore(/\w*/)?.from ?? pos;
  const options = listOptions(context, state.sliceDoc(state.doc.lineAt(pos).from, from));
  return options.length === 0 ? null : { from, options, validFor: /^\w*$/ };
}

export const apiHoverHelp = hoverTooltip(({ state }, pos) => {
  const word = state.wordAt(pos);
  if (word === null) return null;
  const owner = /\b(node|state)\.$/.exec(state.sliceDoc(Math.max(0, word.from - 7), word.from));
  const name = state.sliceDoc(word.from, word.to);
  const member = MEMBERS[owner?.[1] ?? '']?.find((one) => one.name === name);
  if (member === undefined) return null;
  const dom = document.createElement('div');
  dom.className = 'cm-api-help';
  dom.textContent = `${member.signature}\n${member.doc}`;
  return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
});
