/** Entry points of the program editor, which loads on first use and is never prefetched. */
import { pageStore } from '../../state/stores/globalUiStore';
import { showNotice } from '../../state/stores/noticeStore';

export const loadProgramEditor = () => import('./ProgramEditor');

/** Shows source text, a program file or an assignment file in the editor, without running it. */
export function openInProgramEditor(program: File | string): void {
  loadProgramEditor()
    .then(({ openInEditor }) => openInEditor(program))
    .then(() => pageStore.setState({ isEditorOpen: true }))
    .catch(() => showNotice({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null }));
}
