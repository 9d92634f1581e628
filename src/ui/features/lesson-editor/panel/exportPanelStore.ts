/** Whether the editor shows the ways to hand out the draft, instead of its scenes. */
import { createStore } from 'zustand/vanilla';

export const exportPanelStore = createStore(() => ({ isOpen: false }));
