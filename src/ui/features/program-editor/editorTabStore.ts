/** The selected tab below the code. */
import { createStore } from 'zustand/vanilla';

export type EditorTab = 'console' | 'api' | 'tutorial' | 'assignment' | 'tests';

export const editorTabStore = createStore<{ readonly tab: EditorTab }>(() => ({ tab: 'console' }));

export const selectEditorTab = (tab: EditorTab): void => editorTabStore.setState({ tab });
