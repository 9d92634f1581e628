/** Completion and hover help for the program API, in any language. */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Language } from '@codemirror/language';
import type { EditorState, Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import type { ApiMember } from './apiMembers';

export const toCompletion = ({ name, signature, doc, isMethod }: ApiMember): Completion => ({
  label: name,
  detail: signature.slice(name.length),
  info: doc,
  type: isMethod ? 'method' : 'property',
  boost: 1,
});

export const toOptions = (names: Iterable<string>, type: string): Completion[] =>
  [...names].map((label) => ({ label, type }));

/** `before` is the line up to the word at the cursor, and `owner` is the word before the dot. */
export function createApiHelp(
  language: Language,
  listOptions: (context: CompletionContext, before: string) => readonly Completion[],
  findMember: (
    state: EditorState,
    owner: string | undefined,
    name: string,
  ) => ApiMember | undefined,
): Extension {
  const autocomplete = (context: CompletionContext): CompletionResult | null => {
    const { state, pos } = context;
    const from = context.matchBefore(/\w*/)?.from ?? pos;
    const options = listOptions(context, state.sliceDoc(state.doc.lineAt(pos).from, from));
    return options.length === 0 ? null : { from, options, validFor: /^\w*$/ };
  };
  const hoverHelp = hoverTooltip(({ state }, pos) => {
    const word = state.wordAt(pos);
    if (word === null) return null;
    const owner = /\b(\w+)\.$/.exec(state.sliceDoc(state.doc.lineAt(pos).from, word.from));
    const member = findMember(state, owner?.[1], state.sliceDoc(word.from, word.to));
    if (member === undefined) return null;
    const dom = document.createElement('div');
    dom.className = 'cm-api-help';
    dom.textContent = `${member.signature}\n${member.doc}`;
    return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
  });
  return [language.data.of({ autocomplete }), hoverHelp];
}
