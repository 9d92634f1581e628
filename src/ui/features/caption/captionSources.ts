/** Lets a feature that loads on first use put its own text in the caption's place. */
import { createStore } from 'zustand/vanilla';
import type { App } from '../../state/context/appContext';
import type { CaptionContent } from './readCaption';

/** Is read whenever the caption is. Returns undefined where it has nothing to say. */
export type CaptionSource = (app: App) => Pick<CaptionContent, 'text' | 'display'> | undefined;

/** The answer about a selected node comes first. Setting a source again makes the caption read it. */
export const captionSourceStore = createStore<{
  readonly why?: CaptionSource | undefined;
  readonly whatIf?: CaptionSource | undefined;
}>(() => ({}));
