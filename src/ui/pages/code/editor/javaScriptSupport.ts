/** JavaScript in the editor. Its help recognizes `node` and `state` by the names that the handlers give them. */
import type { Completion, CompletionContext } from '@codemirror/autocomplete';
import { javascript, typescriptLanguage } from '@codemirror/lang-javascript';
import { syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import { createApiHelp, toCompletion, toOptions } from './apiHelp';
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

function findMember(
  state: EditorState,
  owner: string | undefined,
  name: string,
): ApiMember | undefined {
  const type = findApiType(state, owner);
  return type && API[type].find((one) => one.name === name);
}

export const javaScriptSupport = [
  javascript({ typescript: true }),
  createApiHelp(typescriptLanguage, listOptions, findMember),
];
