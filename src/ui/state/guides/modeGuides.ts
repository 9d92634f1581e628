/** The guides of a counterexample and of an editor, which need no code of their features. */
import type { GuideLayer } from '../context/appContext';

/** Its steps are a script. After Explore, the user edits the faults that both versions of the algorithm get. */
export const counterexampleGuide: GuideLayer = (below) => ({
  ...below,
  getFaultRule: ({ stores }) =>
    stores.view.getState().panel === 'violation' ? 'offScript' : 'ownRun',
});

/** An author's faults become part of the scene, and a programmer's are repeated with the next code. */
export const editorGuide: GuideLayer = (below) => ({ ...below, getFaultRule: () => 'ownRun' });
