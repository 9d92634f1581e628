/** A lesson that stands in the address of the page: `#l=...`, or `?lesson=folder/file.json` for a file beside it. */
import type { LoadedLesson } from '../../lessons';
import { readLessonLink, readLessonText } from '../../lessons';
import { refuseAt } from '../../scenario/problems';
import type { Result } from '../../scenario/types';
import type { App } from '../app';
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
    const hint = 'Write the place of a file beside this page: ?lesson=folder/file.json';
    return refuseAt(WHERE, 'Only a lesson that lies beside this page can be opened so.', hint);
  }
  const answer = await fetchHostedFile(url).catch(() => null);
  if (answer === null) {
    const problem = `The lesson ${path} could not be loaded.`;
    return refuseAt(WHERE, problem, 'Check the connection and try again.');
  }
  if (!answer.ok && !isMissing(answer)) {
    const problem = `The lesson ${path} could not be loaded: the server returned HTTP ${answer.status}.`;
    return refuseAt(WHERE, problem, 'Try again later, or tell whoever hosts the lesson.');
  }
  const text = answer.ok ? await answer.text() : '';
  // Many servers answer with a page where there is no file.
  if (answer.ok && !/^\s*</.test(text)) return readLessonText(text);
  return refuseAt(WHERE, `There is no lesson at ${path}.`, 'Look where the file lies.');
}

/** Opens the lesson of this address where it was left. While it stands, the address stays as it is. */
export async function openAddressed(app: App, { hash, search }: Location): Promise<void> {
  const path = new URLSearchParams(search).get('lesson') ?? '';
  const read = hash.length > 1 ? await readLessonLink(hash) : await readBeside(path);
  if (read.ok) app.stores.lesson.setState({ addressed: read.value });
  openRead(app, read, 'link');
}
