/**
 * Opens the lesson named in the page URL: inline as `#l=...`, or as a hosted file with
 * `?lesson=folder/file.json`.
 */
import type { LoadedLesson } from '../../../lessons';
import { readLessonLink, readLessonText } from '../../../lessons';
import { refuseAt } from '../../../scenario/problems';
import type { Result } from '../../../scenario/types';
import type { App } from '../../state/context/app';
import { fetchHostedFile } from '../offline/fetchHostedFile';
import { isMissing } from '../offline/hostedFiles';
import { openRead } from './shelfWays';

const WHERE = 'address';

/**
 * Resolves a relative path against the page. Returns null if the path is absolute or leads to
 * another origin.
 */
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
  // Many servers return an HTML page instead of a 404 for a missing file.
  if (answer.ok && !/^\s*</.test(text)) return readLessonText(text);
  return refuseAt(WHERE, `No lesson was found at ${path}.`, 'Check the path to the file.');
}

/**
 * Resumes the lesson in this URL at its saved position. The URL stays unchanged while the lesson is
 * open.
 */
export async function openAddressed(app: App, { hash, search }: Location): Promise<void> {
  const path = new URLSearchParams(search).get('lesson') ?? '';
  const read = hash.length > 1 ? await readLessonLink(hash) : await readBeside(path);
  if (read.ok) app.stores.lesson.setState({ addressed: read.value });
  openRead(app, read, 'link');
}
