/**
 * What belongs to the whole page, whatever runs stand on it: theme, sheets, keys, present mode, and what
 * could not be opened.
 */
import { createStore } from 'zustand/vanilla';

export type Theme = 'paper' | 'night' | 'system';
export type DialogId =
  | 'about'
  | 'scenarios'
  | 'share'
  | 'compare'
  | 'promises'
  | 'keys'
  | 'setup'
  | 'more'
  | 'palette'
  | 'rules'
  | 'glossary'
  | 'answers'
  | 'many'
  | 'export';

/** What is wrong with an address or a file that was opened: a page of its own, work kept. */
export interface Trouble {
  /** What was opened: a link or a file. */
  readonly from: 'link' | 'file';
  readonly problems: readonly {
    readonly path: string;
    readonly problem: string;
    readonly hint: string;
  }[];
}

export interface PageState {
  readonly theme: Theme;
  readonly dialog: DialogId | null;
  /** Single letters act as keys; can be switched off (WCAG 2.1.4). */
  readonly singleKeys: boolean;
  /** The cluster view labels messages in plain words ("Vote for me?") instead of their real names. */
  readonly plainLabels: boolean;
  readonly trouble: Trouble | null;
  /** For the back row: stage, legend, caption and strip alone, drawn large. */
  readonly present: boolean;
  /** One run in a page of somebody else, to look at: no panel opens beside it. */
  readonly framed: boolean;
}

export const pageStore = createStore<PageState>(() => ({
  theme: 'system',
  dialog: null,
  singleKeys: true,
  plainLabels: false,
  trouble: null,
  present: false,
  framed: false,
}));
