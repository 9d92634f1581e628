/** Shows the draft in CodeMirror. It lives in a shadow root, where it uses adopted style sheets, which the Content Security Policy allows. */
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { ReactNode, Ref } from 'react';
import { useEffect, useImperativeHandle, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { SourceCheck } from '../../../../programs/interpreter';
import { draftStore, editSource, getDraftLanguage } from '../drafts/draftStore';
import { createExtensions, getLine, setLanguage, setLineMarks } from './editorExtensions';
import type { LineMark } from './editorExtensions';
import { useDraftLanguage } from '../drafts/useDraftLanguage';

export interface CodeEditorHandle {
  /** Focuses the editor, at a position if one is given. */
  focus(line?: number, column?: number): void;
}

/** The result of the latest syntax check, which runs when the user pauses. */
export const syntaxStore = createStore<SourceCheck & { readonly source: string }>(() => ({
  source: '',
  error: null,
  warnings: [],
}));

/** By draft ID, so that the undo history and the cursor outlive the Code page. */
const savedStates = new Map<string, EditorState>();

function restoreOrCreateState(label: string): EditorState {
  const { id, source } = draftStore.getState().draft;
  const saved = savedStates.get(id);
  if (saved?.doc.toString() === source) return saved;
  const extensions = createExtensions({
    label,
    getLanguage: () => getDraftLanguage(draftStore.getState().draft),
    onChange: editSource,
    onSyntaxCheck: (checked, check) => syntaxStore.setState({ source: checked, ...check }),
  });
  return EditorState.create({ doc: source, extensions });
}

interface Props {
  readonly ref: Ref<CodeEditorHandle>;
  readonly marks: readonly LineMark[];
  /** Scrolls to the last handler, unless the user is typing. */
  readonly revealsMarks: boolean;
}

export function CodeEditor({ ref, marks, revealsMarks }: Props): ReactNode {
  const { t } = useTranslation();
  const label = t('editor.code');
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const draftId = useStore(draftStore, ({ draft }) => draft.id);

  useEffect(() => {
    if (host.current === null) return undefined;
    const root = host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open' });
    const created = new EditorView({ root, parent: root, state: restoreOrCreateState(label) });
    view.current = created;
    const unsubscribe = draftStore.subscribe(({ draft }, { draft: previous }) => {
      if (draft.source === created.state.doc.toString()) return;
      savedStates.set(previous.id, created.state);
      // Another tab's source gets a new history, so that Undo cannot save older code over it.
      created.setState(restoreOrCreateState(label));
    });
    return () => {
      unsubscribe();
      savedStates.set(draftStore.getState().draft.id, created.state);
      created.destroy();
    };
  }, [label]);

  const language = useDraftLanguage();
  useEffect(() => {
    if (view.current !== null) setLanguage(view.current, language);
  }, [language, draftId]);

  // The marks are compared by value, because they are recomputed on every tick of the run.
  const marksJson = JSON.stringify(marks);
  useEffect(() => {
    const { current } = view;
    if (current === null) return;
    const next = JSON.parse(marksJson) as readonly LineMark[];
    current.dispatch({ effects: setLineMarks.of(next) });
    const last = next.at(-1);
    if (last?.kind !== 'handler' || !revealsMarks || current.hasFocus) return;
    const { from } = getLine(current.state.doc, last.from);
    current.dispatch({ effects: EditorView.scrollIntoView(from, { y: 'start', yMargin: 24 }) });
  }, [marksJson, revealsMarks, draftId]);

  const errorLine = marks.findLast(({ kind }) => kind === 'error' || kind === 'cause')?.from;
  useEffect(() => {
    const { current } = view;
    if (current === null || errorLine === undefined) return;
    // A syntax error that appears while the user types must not scroll the cursor away.
    if (current.hasFocus && syntaxStore.getState().error !== null) return;
    const { from } = getLine(current.state.doc, errorLine);
    current.dispatch({ effects: EditorView.scrollIntoView(from, { y: 'center' }) });
  }, [errorLine, draftId]);

  useImperativeHandle(ref, () => ({
    focus(line, column = 1) {
      const { current } = view;
      current?.focus();
      if (current === null || line === undefined) return;
      const { from, to } = getLine(current.state.doc, line);
      const anchor = Math.min(from + column - 1, to);
      const effects = EditorView.scrollIntoView(anchor, { y: 'center' });
      current.dispatch({ selection: { anchor }, effects });
    },
  }));

  // Outside the shadow root these events seem to come from a plain element, so the page would act on them.
  const stop = (event: { stopPropagation(): void }): void => event.stopPropagation();
  return <div ref={host} className="editor__code" translate="no" onKeyDown={stop} onPaste={stop} />;
}
