/** CodeMirror's styles. They use the page's color tokens, so they follow its theme. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const highlighting = HighlightStyle.define([
  { tag: [tags.keyword, tags.meta], color: 'var(--blue-text)' },
  { tag: [tags.string, tags.regexp, tags.typeName], color: 'var(--green-text)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--alarm-text)' },
  { tag: tags.comment, color: 'var(--muted)', fontStyle: 'italic' },
  {
    tag: [tags.propertyName, tags.variableName].map((name) => tags.function(tags.definition(name))),
    fontWeight: '700',
  },
]);

const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', backgroundColor: 'var(--surface)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-gutters': { border: 'none', color: 'var(--muted)', backgroundColor: 'var(--surface)' },
  '.cm-lineNumbers .cm-gutterElement': { padding: '0 0.9em 0 1em' },
  '.cm-line': {
    borderLeft: '3px solid transparent',
    paddingLeft: 'calc(6px + var(--hang))',
    textIndent: 'calc(-1 * var(--hang))',
  },
  '.cm-line.cm-handler': { borderColor: 'var(--lead)', backgroundColor: 'var(--lead-soft)' },
  '.cm-line.cm-warning': { borderLeft: '3px dotted var(--ink)', backgroundColor: 'var(--raised)' },
  '.cm-line.cm-error, .cm-line.cm-cause': {
    borderColor: 'var(--alarm)',
    backgroundColor: 'var(--alarm-soft)',
  },
  // The default underline is a data URL, which the Content Security Policy blocks.
  '.cm-lintRange.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--alarm)',
    textDecorationSkipInk: 'none',
  },
  '.cm-diagnostic-error': { borderLeftColor: 'var(--alarm)' },
  '&.cm-focused .cm-matchingBracket, .cm-searchMatch': {
    backgroundColor: 'var(--lead-soft)',
    outline: '1px solid var(--edge)',
  },
  '.cm-searchMatch.cm-searchMatch-selected': { outline: '2px solid var(--focus)' },
  '.cm-tooltip, .cm-panels': {
    borderColor: 'var(--edge)',
    color: 'var(--ink)',
    backgroundColor: 'var(--raised)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', maxWidth: '22rem' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    color: 'var(--ground)',
    backgroundColor: 'var(--ink)',
  },
  '.cm-api-help': { maxWidth: '26rem', padding: '0.25rem 0.5rem', whiteSpace: 'pre-wrap' },
  '.cm-button, .cm-textfield': {
    border: '1px solid var(--edge)',
    color: 'var(--ink)',
    background: 'var(--surface)',
    fontSize: 'inherit',
  },
  '.cm-panel.cm-search label, .cm-panel.cm-search [name=close]': {
    color: 'var(--ink)',
    fontSize: 'inherit',
  },
});

export const editorTheme = [theme, syntaxHighlighting(highlighting)];
