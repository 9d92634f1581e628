/**
 * Opens the lesson named in the page URL: inline as `#l=...`, or as a hosted file with
 * `?lesson=folder/file.json`.
 */
import type { LoadedLesson } from '../../../lessons';
import { readLessonLink, readLessonText } from '../../../lessons';
import { failWithProblem } from '../../../scenario/validationProblems';
import type { Result } from '../../../scenario/types';
import type { App } from '../../state/context/appContext';
import { fetchHostedFile } from '../offline/fetchHostedFile';
import { isNotFoundResponse } from '../offline/hostedFileCache';
import { openParsedLesson } from './openCatalogOrFileLesson';

const ERROR_PATH = 'address';

/**
 * Resolves a relative path against the page. Returns null if the path is absolute or leads to
 * another origin.
 */
function resolveSameOriginUrl(path: string): URL | null {
  const isRelative = !/^(?:[a-z][a-z\d+.-]*:|[\\/])/i.test(path) && path !== '';
  const url = isRelative ? new URL(path, document.baseURI) : null;
  return url?.origin === window.location.origin ? url : null;
}

async function fetchHostedLesson(path: string): Promise<Result<LoadedLesson>> {
  const url = resolveSameOriginUrl(path);
  if (url === null) {
    const hint = 'Use a path relative to this page, such as ?lesson=folder/file.json.';
    return failWithProblem(
      ERROR_PATH,
      'The lesson must be hosted on the same site as this page.',
      hint,
    );
  }
  const response = await fetchHostedFile(url).catch(() => null);
  if (response === null) {
    const problem = `The lesson ${path} could not be loaded.`;
    return failWithProblem(ERROR_PATH, problem, 'Check your connection and try again.');
  }
  if (!response.ok && !isNotFoundResponse(response)) {
    const problem = `The lesson ${path} could not be loaded: the server returned HTTP ${response.status}.`;
    return failWithProblem(
      ERROR_PATH,
      problem,
      'Try again later, or contact the person who hosts the lesson.',
    );
  }
  const text = response.ok ? await response.text() : '';
  // Many servers return an HTML page instead of a 404 for a missing file.
  if (response.ok && !/^\s*</.test(text)) return readLessonText(text);
  return failWithProblem(
    ERROR_PATH,
    `No lesson was found at ${path}.`,
    'Check the path to the file.',
  );
}

/**
 * Resumes the lesson in this URL at its saved position. The URL stays unchanged while the lesson is
 * open.
 */
export async function openLessonFromUrl(app: App, { hash, search }: Location): Promise<void> {
  const path = new URLSearchParams(search).get('lesson') ?? '';
  const read = hash.length > 1 ? await readLessonLink(hash) : await fetchHostedLesson(path);
  if (read.ok) app.stores.lesson.setState({ lessonInUrl: read.value });
  openParsedLesson(app, read, 'link');
}
