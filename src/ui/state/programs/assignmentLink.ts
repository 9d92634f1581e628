/** Passes the ID in a link such as `#assignment=bully` to the program editor, which may not have loaded yet. */
import { createStore } from 'zustand/vanilla';

export const linkedAssignmentStore = createStore<{ readonly id: string | null }>(() => ({
  id: null,
}));
