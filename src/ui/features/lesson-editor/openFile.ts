/** Opens the file of a lesson to be written on; what is wrong with it stands on the page of problems. */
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

/** False if it cannot be read; the lesson that was open stays. */
export async function openForWriting(file: File): Promise<boolean> {
  let text: Result<string>;
  try {
    text = await textOfFile(file);
  } catch (error) {
    // A folder, say, or a file that has gone.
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
