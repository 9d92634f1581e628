/** The program's line that the open counterexample points to, for the editor to mark. */
import { createStore } from 'zustand/vanilla';

export const causeLineStore = createStore<{ readonly line: number | null }>(() => ({ line: null }));
