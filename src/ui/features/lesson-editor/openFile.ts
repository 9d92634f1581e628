/** Opens a lesson file in the editor. Validation errors are shown on the error page. */
import type { Problem, Result } from '../../../scenario/types';
import { readLessonText } from '../../../lessons';
import { pageStore } from '../../state/stores/pageStore';
import { textOfFile } from '../../state/persistence/uploads';
import { desk } from './ourDesk';
import { draftOf } from './draft';

function refuse(problems: readonly Problem[]): false {
  pageStore.setState({ trouble: { from: 'file', problems }, dialog: null });
  return false;
}

/** Returns false, and keeps the current draft, if the file cannot be read. */
export async function openForWriting(file: File): Promise<boolean> {
  let text: Result<string>;
  try {
    text = await textOfFile(file);
  } catch (error) {
    // For example, the path is a folder or the file was deleted.
    const problem = error instanceof Error ? error.message : String(error);
    return refuse([{ path: '', problem, hint: '' }]);
  }
  if (!text.ok) return refuse(text.problems);
  const lesson = await readLessonText(text.value);
  if (!lesson.ok) return refuse(lesson.problems);
  desk.begin(draftOf(lesson.value.lesson));
  desk.markSavedAsFile();
  return true;
}
