/** Opens the glossary at one term. */
import { createStore } from 'zustand/vanilla';
import { pageStore } from '../../state/stores/globalUiStore';

/** What the glossary's search field starts with. */
export const glossaryQueryStore = createStore(() => '');

export function openGlossaryAt(term: string): void {
  glossaryQueryStore.setState(term);
  pageStore.setState({ dialog: 'glossary' });
}
