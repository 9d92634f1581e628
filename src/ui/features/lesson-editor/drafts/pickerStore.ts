/** Whether the editor shows the question picker, and what the chosen question is for. */
import { createStore } from 'zustand/vanilla';
import { draftStore } from './draftStoreInstance';

interface PickerState {
  readonly isOpen: boolean;
  /** The key of the scene that gets the chosen question as an alternative. */
  readonly alternativeOf: string | null;
}

export const pickerStore = createStore<PickerState>(() => ({ isOpen: false, alternativeOf: null }));

export function openPicker(alternativeOf: string | null = null): void {
  draftStore.openScene(null);
  pickerStore.setState({ isOpen: true, alternativeOf });
}

export const closePicker = (): void => pickerStore.setState({ isOpen: false, alternativeOf: null });

draftStore.store.subscribe(({ open }, before) => {
  if (open !== null && open !== before.open) closePicker();
});
