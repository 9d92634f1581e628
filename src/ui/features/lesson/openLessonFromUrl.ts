/**
 * Opens the lesson named in the page URL: inline as `#l=...`, or as a hosted file with
 * `?lesson=folder/file.json`. Also opens practice (`#practice`) and homework submissions (`#h=...`).
 */
import type { LoadedLesson } from '../../../lessons';
import { loadPracticeTemplate, readLessonLink, readLessonText } from '../../../lessons';
import { failWithProblem } from '../../../scenario/validationProblems';
import type { Result } from '../../../scenario/types';
import { practiceTopics } from '../../state/catalog/lessons.precomputed';
import type { App } from '../../state/context/appContext';
import { generateSeed } from '../../lib/randomSeed';
import { pageStore } from '../../state/stores/globalUiStore';
import { receiptStore } from '../../state/stores/receiptStore';
import { fetchHostedFile } from '../../lib/offline/fetchHostedFile';
import { isNotFoundResponse } from '../../lib/offline/hostedFileCache';
import { openParsedLesson } from './openCatalogOrFileLesson';
import { openLessonInstance } from './openLessonInstance';
import { parsePracticeFragment, PRACTICE_PREFIX, readPracticeProgress } from './practiceUrl';
import { setLessonUrl } from './lessonMode';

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

async function openPractice(app: App, url: URL): Promise<void> {
  const { topicId: id, key } = parsePracticeFragment(url.hash);
  if (id === '') return pageStore.setState({ dialog: 'practice', loadError: null });
  const { at, tried, ...answers } = readPracticeProgress();
  const ids = practiceTopics.map((topic) => topic.id);
  if (!ids.includes(id)) {
    const hint = `The topics are ${ids.join(', ')}.`;
    const problem = `There is no practice topic named ${id}.`;
    return openParsedLesson(app, failWithProblem(ERROR_PATH, problem, hint), 'link');
  }
  const template = await loadPracticeTemplate(id);
  if (hasNavigatedFrom(url)) return;
  setLessonUrl(template, url.href);
  const instance = { template, key: key ?? generateSeed(), purpose: 'practice' } as const;
  await openLessonInstance(app, { ...instance, ...answers }, { id, at, tried });
}

/**
 * Resumes the lesson in this URL at its saved position. The URL stays unchanged while the lesson is
 * open.
 */
export async function openLessonFromUrl(app: App, url: URL): Promise<void> {
  const { hash, search } = url;
  if (hasNavigatedFrom(url)) return;
  if (hash.startsWith('#h=')) return openReceipt(app, hash);
  if (hash.startsWith(PRACTICE_PREFIX)) return openPractice(app, url);
  const path = new URLSearchParams(search).get('lesson') ?? '';
  const read = hash.length > 1 ? await readLessonLink(hash) : await fetchHostedLesson(path);
  if (hasNavigatedFrom(url)) return;
  if (read.ok) setLessonUrl(read.value, url.href);
  await openParsedLesson(app, read, 'link');
}
