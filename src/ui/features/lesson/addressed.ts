/** A lesson that stands in the address of the page: `#l=...`, or `?lesson=folder/file.json` for a file beside it. */
import type { LoadedLesson } from '../../../lessons';
import { readLessonLink, readLessonText } from '../../../lessons';
import { refuseAt } from '../../../scenario/problems';
import type { Result } from '../../../scenario/types';
import type { App } from '../../state/context/app';
import { fetchHostedFile } from '../offline/fetchHostedFile';
import { isMissing } from '../offline/hostedFiles';
import { openRead } from './shelfWays';

const WHERE = 'address';

/** A file beside the page; null: it would be somewhere else. */
function besideUs(path: string): URL | null {
  const isRelative = !/^(?:[a-z][a-z\d+.-]*:|[\\/])/i.test(path) && path !== '';
  const url = isRelative ? new URL(path, document.baseURI) : null;
  return url?.origin === window.location.origin ? url : null;
}

async function readBeside(path: string): Promise<Result<LoadedLesson>> {
  const url = besideUs(path);
  if (url === null) {
    const hint = 'Use a path relative to this page, such as ?lesson=folder/file.json.';
    return refuseAt(WHERE, 'The lesson must be hosted on the same site as this page.', hint);
  }
  const answer = await fetchHostedFile(url).catch(() => null);
  if (answer === null) {
    const problem = `The lesson ${path} could not be loaded.`;
    return refuseAt(WHERE, problem, 'Check your connection and try again.');
  }
  if (!answer.ok && !isMissing(answer)) {
    const problem = `The lesson ${path} could not be loaded: the server returned HTTP ${answer.status}.`;
    return refuseAt(WHERE, problem, 'Try again later, or contact the person who hosts the lesson.');
  }
  const text = answer.ok ? await answer.text() : '';
  // Many servers answer with a page where there is no file.
  if (answer.ok && !/^\s*</.test(text)) return readLessonText(text);
  return refuseAt(WHERE, `No lesson was found at ${path}.`, 'Check the path to the file.');
}

/** Opens the lesson of this address where it was left. While it stands, the address stays as it is. */
export async function openAddressed(app: App, { hash, search }: Location): Promise<void> {
  const path = new URLSearchParams(search).get('lesson') ?? '';
  const read = hash.length > 1 ? await readLessonLink(hash) : await readBeside(path);
  if (read.ok) app.stores.lesson.setState({ addressed: read.value });
  openRead(app, read, 'link');
}
