/** Configures CodeMirror: the language, keys, syntax errors, and the marks for the handler that ran, warnings, a failure's cause and an error. */
import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  closeCompletion,
  selectedCompletion,
  selectedCompletionIndex,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { linter } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { Compartment, Prec, StateEffect, StateField, countColumn } from '@codemirror/state';
import type { Extension, Text } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers } from '@codemirror/view';
import type { DecorationSet } from '@codemirror/view';
import type { ProgramLanguage } from '../../../../lib/programs/programLanguage';
import { checkSource } from '../../../../programs/checkSource';
import type { SourceCheck } from '../../../../programs/interpreter';
import { editorTheme } from './editorTheme';
import { javaScriptSupport } from './javaScriptSupport';
import { pythonSupport } from './pythonSupport';

/** A range of lines, starting at 1. */
export interface LineMark {
  readonly kind: 'handler' | 'warning' | 'cause' | 'error';
  readonly from: number;
  readonly to: number;
}

/** More would leave no room for the text on a phone. */
const MAX_HANGING_COLUMNS = 16;

export const setLineMarks = StateEffect.define<readonly LineMark[]>();

/** Clamps the line number, because an error can be reported just past the end. */
export const getLine = (doc: Text, line: number) =>
  doc.line(Math.min(Math.max(1, line), doc.lines));

const lineMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(decorations, { effects, changes, newDoc }) {
    const marks = effects.find((effect) => effect.is(setLineMarks))?.value;
    if (marks === undefined) return decorations.map(changes);
    const ranges = marks.flatMap(({ kind, from, to }) =>
      Array.from({ length: to - from + 1 }, (_, index) =>
        Decoration.line({ class: `cm-${kind}` }).range(getLine(newDoc, from + index).from),
      ),
    );
    return Decoration.set(ranges, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** When Chromium itself replaces a selection, it adds style attributes, which violate the Content Security Policy. */
const replaceSelectionOnInput = EditorView.domEventHandlers({
  beforeinput({ inputType, data: text }, view) {
    const { state } = view;
    const { from, to } = state.selection.main;
    if (inputType !== 'insertText' || text === null || from === to) return false;
    const insert = () =>
      state.update(state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true });
    const handlers = state.facet(EditorView.inputHandler);
    if (!handlers.some((handle) => handle(view, from, to, text, insert))) view.dispatch(insert());
    return true;
  },
});

/** Enter after a finished word starts a new line. It accepts only a completion that the user chose, or that continues the word. */
function closeUnwantedCompletion(view: EditorView): false {
  const { state } = view;
  const { head } = state.selection.main;
  const [word = ''] = /[\w$]*$/.exec(state.sliceDoc(state.doc.lineAt(head).from, head)) ?? [];
  const label = selectedCompletion(state)?.label ?? word;
  const isWanted =
    selectedCompletionIndex(state) !== 0 || (label !== word && label.startsWith(word));
  if (!isWanted) closeCompletion(view);
  return false;
}

/** Without this, a long call wraps as a whole and leaves its indentation on an empty row. */
const unbrokenIndent = Decoration.mark({ attributes: { style: 'white-space: pre' } });

/** Indents the continuation of a wrapped line further than its start, so that it does not look like the end of a block. */
const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc, tabSize }) =>
  Decoration.set(
    Array.from({ length: doc.lines }, (_, index) => {
      const { from, text } = doc.line(index + 1);
      const indent = Math.max(0, text.search(/\S/));
      const columns = countColumn(text, tabSize, indent);
      const style = `--hang: ${Math.min(columns, MAX_HANGING_COLUMNS) + 2}ch`;
      const line = Decoration.line({ attributes: { style } }).range(from);
      return indent === 0 ? [line] : [line, unbrokenIndent.range(from, from + indent + 1)];
    }).flat(),
  ),
);

const LANGUAGE_SUPPORT = { javascript: javaScriptSupport, python: pythonSupport } as const;
const languageSlot = new Compartment();

export function setLanguage(view: EditorView, language: ProgramLanguage): void {
  if (languageSlot.get(view.state) !== LANGUAGE_SUPPORT[language])
    view.dispatch({ effects: languageSlot.reconfigure(LANGUAGE_SUPPORT[language]) });
}

export interface EditorHandlers {
  readonly label: string;
  readonly getLanguage: () => ProgramLanguage;
  readonly onChange: (source: string) => void;
  readonly onSyntaxCheck: (source: string, check: SourceCheck) => void;
}

export function createExtensions({
  label,
  getLanguage,
  onChange,
  onSyntaxCheck,
}: EditorHandlers): Extension {
  const checkSyntax = linter(async (view) => {
    const { doc } = view.state;
    const source = doc.toString();
    // Run reports it if the interpreter cannot be downloaded.
    const check = await checkSource(source, getLanguage()).catch(() => null);
    if (check === null || view.state.doc !== doc) return [];
    onSyntaxCheck(source, check);
    const { error } = check;
    if (error === null) return [];
    const line = getLine(doc, error.line ?? 1);
    const from = Math.max(line.from, Math.min(line.from + (error.column ?? 1) - 1, line.to - 1));
    return [{ from, to: line.to, severity: 'error', message: error.message }];
  });
  return [
    lineNumbers(),
    history(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    Prec.highest(keymap.of([{ key: 'Enter', run: closeUnwantedCompletion }])),
    autocompletion({ icons: false }),
    languageSlot.of(LANGUAGE_SUPPORT[getLanguage()]),
    checkSyntax,
    lineMarks,
    replaceSelectionOnInput,
    editorTheme,
    EditorView.lineWrapping,
    hangingIndent,
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    // The Code page handles Ctrl+Enter, and the app opens dropped files.
    Prec.highest(keymap.of([{ key: 'Mod-Enter', run: () => true, shift: () => true }])),
    EditorView.domEventHandlers({
      drop: ({ dataTransfer }) => Boolean(dataTransfer?.files.length),
    }),
    keymap.of([
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...historyKeymap,
      ...searchKeymap,
      { key: 'Tab', run: acceptCompletion },
      indentWithTab,
    ]),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (docChanged) onChange(state.doc.toString());
    }),
  ];
}
