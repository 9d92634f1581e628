/** Passes the ID in a link such as `#assignment=bully` to the program editor, which may not have loaded yet. */
import { createStore } from 'zustand/vanilla';
import { pageStore } from '../stores/globalUiStore';

export const linkedAssignmentStore = createStore<{ readonly id: string | null }>(() => ({
  id: null,
}));

/** Opens the editor and returns true if the fragment names an assignment. */
export function followAssignmentLink(fragment: string): boolean {
  const id = /^#assignment=([^&]*)/.exec(fragment)?.[1];
  if (id === undefined) return false;
  linkedAssignmentStore.setState({ id });
  pageStore.setState({ isEditorOpen: true });
  return true;
}
