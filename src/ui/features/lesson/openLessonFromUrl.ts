/**
 * Opens the lesson named in the page URL: inline as `#l=...`, or as a hosted file with
 * `?lesson=folder/file.json`. Also opens built-in material by its short link, and homework submissions (`#h=...`).
 */
import type { LoadedLesson } from '../../../lessons';
import { loadPracticeTemplate, readLessonLink, readLessonText } from '../../../lessons';
import { LECTURES } from '../../../lessons/syllabus';
import type { Material } from '../../../scenario/shortLinks';
import { parseShortLink } from '../../../scenario/shortLinks';
import { failWithProblem } from '../../../scenario/validationProblems';
import type { Result } from '../../../scenario/types';
import { builtInLessons, practiceTopics } from '../../state/catalog/lessons.precomputed';
import type { App } from '../../state/context/appContext';
import { generateSeed } from '../../lib/randomSeed';
import { pageStore } from '../../state/stores/globalUiStore';
import { receiptStore } from '../../state/stores/receiptStore';
import { fetchHostedFile } from '../../lib/offline/fetchHostedFile';
import { isNotFoundResponse } from '../../lib/offline/hostedFileCache';
import { openCatalogLesson, openLecture, openParsedLesson } from './openCatalogOrFileLesson';
import { openLessonInstance } from './openLessonInstance';
import { readPracticeKey, readPracticeProgress } from './practiceUrl';
import { setLessonLocation } from './lessonMode';
import { repairLessonPath } from '../../../scenario/repairLink';

const ERROR_PATH = 'address';

/** True if the user has gone on to another URL while this one was loading. */
const hasNavigatedFrom = ({ href }: URL): boolean => href !== window.location.href;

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

/** Shows what a homework submission contains. `text` is its link or its file's contents. */
export function openReceipt({ stores }: App, text: string): void {
  // Unlike `controls.pause`, this does not write the run to the URL.
  stores.player.setState({ playing: false });
  receiptStore.setState({ text });
  pageStore.setState({ dialog: 'receipt', loadError: null });
}

/** Shows the error page, and returns false, unless `id` is one of `known`. */
function checkId(
  app: App,
  what: string,
  id: string,
  known: readonly { readonly id: string }[],
): boolean {
  const ids = known.map((one) => one.id);
  if (ids.includes(id)) return true;
  const problem = `There is no ${what} named ${id.slice(0, 80)}.`;
  const hint = `The ${what}s are ${ids.join(', ')}.`;
  void openParsedLesson(app, failWithProblem(ERROR_PATH, problem, hint), 'link');
  return false;
}

async function openPractice(app: App, url: URL, id: string): Promise<void> {
  const key = readPracticeKey(url.hash);
  const { at, tried, ...answers } = readPracticeProgress();
  const template = await loadPracticeTemplate(id);
  if (hasNavigatedFrom(url)) return;
  setLessonLocation(template, { url: url.href });
  const instance = { template, key: key ?? generateSeed(), purpose: 'practice' } as const;
  await openLessonInstance(app, { ...instance, ...answers }, { id, at, tried });
}

async function openMaterial(app: App, url: URL, { kind, id }: Material): Promise<void> {
  if (kind === 'lesson' && checkId(app, 'lesson', id, builtInLessons))
    await openCatalogLesson(app, id);
  else if (kind === 'practice' && checkId(app, 'practice topic', id, practiceTopics))
    await openPractice(app, url, id);
  else if (kind === 'lecture' && checkId(app, 'lecture', id, LECTURES))
    await openLecture(
      app,
      LECTURES.find((one) => one.id === id)!,
    );
}

/**
 * Resumes the lesson in this URL at its saved position. The URL stays unchanged while the lesson is
 * open.
 */
export async function openLessonFromUrl(app: App, url: URL): Promise<void> {
  const { hash, search } = url;
  if (hasNavigatedFrom(url)) return;
  if (hash.startsWith('#h=')) return openReceipt(app, hash);
  const material = parseShortLink(hash);
  if (material !== null) return openMaterial(app, url, material);
  const path = repairLessonPath(new URLSearchParams(search).get('lesson') ?? '');
  const read = hash.length > 1 ? await readLessonLink(hash) : await fetchHostedLesson(path);
  if (hasNavigatedFrom(url)) return;
  if (read.ok) setLessonLocation(read.value, { url: url.href });
  await openParsedLesson(app, read, 'link');
}
