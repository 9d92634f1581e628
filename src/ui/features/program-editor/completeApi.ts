/** Completion and hover help for the program API. It recognizes `node` and `state` by the names that the handlers give them. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import { API } from './apiMembers';
import type { ApiMember } from './apiMembers';

type ApiType = 'Node' | 'State';

/** Returns the type of a variable, if it has the usual name or a handler has a parameter with this name. */
function findApiType(state: EditorState, variable: string | undefined): ApiType | undefined {
  if (variable === 'node') return 'Node';
  if (variable === 'state') return 'State';
  const getText = (part?: { from: number; to: number } | null): string =>
    part ? state.sliceDoc(part.from, part.to) : '';
  let found: ApiType | undefined;
  syntaxTree(state).iterate({
    enter({ name, node }) {
      if (name !== 'ParamList') return;
      const property = node.parent?.name === 'Property' ? node.parent : node.parent?.parent;
      const key = getText(property?.getChild('PropertyDefinition'));
      const group = getText(property?.parent?.parent?.getChild('PropertyDefinition'));
      const isHandler = key === 'onStart' || group === 'onMessage' || group === 'onTimer';
      const types: ApiType[] = isHandler ? ['State', 'Node'] : key === 'init' ? ['Node'] : [];
      const parameters = node.getChildren('VariableDefinition');
      const parameter = parameters.find((one) => getText(one) === variable);
      if (parameter === undefined) return;
      // Counts commas, because an earlier parameter may be a pattern.
      found ??= types[node.getChildren(',').filter(({ from }) => from < parameter.from).length];
    },
  });
  return found;
}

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
  const type = findApiType(state, owner);
  if (type === 'Node') return API.Node.map(toCompletion);
  if (owner === 'console') return toOptions(['log'], 'method');
  if (type === 'State') {
    const used = [...state.doc.toString().matchAll(new RegExp(`\\b${owner}\\.(\\w+)`, 'g'))]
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
  const owner = /\b(\w+)\.$/.exec(state.sliceDoc(state.doc.lineAt(pos).from, word.from));
  const type = findApiType(state, owner?.[1]);
  const name = state.sliceDoc(word.from, word.to);
  const member = type && API[type].find((one) => one.name === name);
  if (member === undefined) return null;
  const dom = document.createElement('div');
  dom.className = 'cm-api-help';
  dom.textContent = `${member.signature}\n${member.doc}`;
  return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
});
