/** Tries a program in a worker under a watchdog, so that a hang gives an error instead of freezing the page. */
import type { Algorithm } from '../../../engine/protocol';
import {
  failInterpreterDownload,
  requireWebAssembly,
} from '../../../lib/programs/interpreterErrors';
import { ProgramError } from '../../../lib/programs/programError';
import type { ProgramErrorDetails } from '../../../lib/programs/programError';
import { findLanguage } from '../../../lib/programs/programLanguage';
import type { ProgramLanguage } from '../../../lib/programs/programLanguage';
import { loadPythonBinary } from '../../../programs/python/pythonBinary';
import { loadProperties } from '../../../properties/registry';
import { loadScenarioAlgorithm } from '../../../scenario/loadWorkload';
import type { ProgramPolicy } from '../../../scenario/programPolicy';
import type { Scenario } from '../../../scenario/types';
import type { TrialJob } from '../../lib/workers/trialJob';
import { startWatchedWorker } from '../../lib/workers/watchedWorker';
import type { JobWorker } from '../../lib/workers/watchedWorker';
import type { WorkerRequest, WorkerResponse } from '../../lib/workers/workerMessages';
import { revokeApproval } from './approvedPrograms';

type Outcome = ProgramErrorDetails | null;

/** Catches a program whose events each stay within the limits, but would together freeze the page. */
const MAX_TRIAL_MS = 15_000;
const TOO_SLOW: ProgramErrorDetails = {
  kind: 'timeout',
  message: `The program was stopped because a short trial run took more than ${MAX_TRIAL_MS / 1000} seconds.`,
  hint: 'If this device is busy, press Run again. Otherwise, do less work in each handler. Run tests has no such limit.',
};
const MAX_REMEMBERED = 16;
/** An idle worker rarely collects garbage, so each further program would add its interpreter's memory to the tab. */
const PROGRAMS_PER_WORKER = 2;

/** Kept between trials, because loading the sandbox takes longer than most trials. */
let worker: JobWorker | null = null;
let queue: Promise<unknown> = Promise.resolve();
/** By job, as JSON. */
const outcomes = new Map<string, Outcome>();

/** The interpreters that `worker` has loaded. */
const loadedLanguages = new Set<ProgramLanguage>();
/** The programs that `worker` has loaded. */
const loadedSources = new Set<string>();

/** Only makes a worker load an interpreter. */
const createEmptyJob = (language: ProgramLanguage): TrialJob => ({ source: '', language });
const isEmptyJob = (job: TrialJob): boolean => 'source' in job && job.source === '';

function stopWorker(): void {
  worker?.terminate();
  worker = null;
  loadedLanguages.clear();
  loadedSources.clear();
}

function runInWorker(job: TrialJob): Promise<Outcome> {
  let timer = 0;
  return new Promise<Outcome>((resolve, reject) => {
    const fail = (why: ProgramErrorDetails | Error): void => {
      stopWorker();
      if (why instanceof Error) reject(why);
      else resolve(why);
    };
    worker ??= startWatchedWorker();
    worker.onerror = ({ message }) => fail(new Error(message));
    worker.onmessage = ({ data }: MessageEvent<WorkerResponse>) =>
      'failed' in data
        ? fail(data.programError ?? new Error(data.failed))
        : resolve(data.answer as Outcome);
    // Download time does not count, so the limit starts once the sandbox has been loaded.
    if (!isEmptyJob(job)) timer = window.setTimeout(() => fail(TOO_SLOW), MAX_TRIAL_MS);
    worker.postMessage({ kind: 'trial', job, reportsEveryCall: true } satisfies WorkerRequest);
  }).finally(() => window.clearTimeout(timer));
}

async function prepareWorker(language: ProgramLanguage): Promise<void> {
  if (!loadedLanguages.has(language)) await runInWorker(createEmptyJob(language));
  loadedLanguages.add(language);
}

/** Runs after a trial, so that the new worker is ready for the next edit. */
async function replaceFullWorker(language: ProgramLanguage): Promise<void> {
  if (loadedSources.size < PROGRAMS_PER_WORKER) return;
  stopWorker();
  await prepareWorker(language);
}

async function runOrRecall(
  job: TrialJob,
  source: string,
  language: ProgramLanguage,
): Promise<Outcome> {
  const key = JSON.stringify(job);
  const known = outcomes.get(key);
  if (known !== undefined) return known;
  await prepareWorker(language);
  if (!isEmptyJob(job)) loadedSources.add(source);
  const outcome = await runInWorker(job);
  if (outcome?.kind === 'timeout') {
    revokeApproval(source);
    return outcome;
  }
  outcomes.set(key, outcome);
  for (const oldest of [...outcomes.keys()].slice(0, -MAX_REMEMBERED)) outcomes.delete(oldest);
  return outcome;
}

/** Resolves to the program's first error, or null. Rejects if the worker or Python cannot be loaded. */
export async function tryProgram(job: TrialJob): Promise<Outcome> {
  requireWebAssembly();
  const source = 'source' in job ? job.source : (job.scenario.program ?? '');
  const { language = findLanguage(source) } = 'source' in job ? job : job.scenario;
  // In the queue, the download would hold up a user who switches to JavaScript.
  if (language === 'python') await loadPythonBinary();
  const known = outcomes.get(JSON.stringify(job));
  if (known !== undefined) return known;
  const outcome = queue.then(() => runOrRecall(job, source, language));
  // If the new worker fails to start, the next trial tries again and reports it.
  queue = Promise.allSettled([
    outcome.then(() => ('scenario' in job ? replaceFullWorker(language) : undefined)),
  ]);
  return outcome;
}

/** Starts the downloads that the first run needs. If they fail, that run tries again and reports it. */
export function preloadSandbox(language: ProgramLanguage): void {
  void Promise.allSettled([tryProgram(createEmptyJob(language)), loadInterpreter(language)]);
}

/** Loads what the page itself needs to run a program. */
export async function loadInterpreter(language: ProgramLanguage): Promise<ProgramPolicy> {
  requireWebAssembly();
  const { loadProgram, preloadInterpreter } = await import('../../../programs/loadProgram').catch(
    failInterpreterDownload,
  );
  await preloadInterpreter(language);
  return loadProgram;
}

/** Loads a scenario's program and its properties. Rejects if the program is refused, is invalid or hangs. */
export async function loadAndTryScenario(scenario: Scenario): Promise<Algorithm> {
  const algorithm = await loadScenarioAlgorithm(scenario);
  const [error] = await Promise.all([tryProgram({ scenario }), loadProperties(algorithm)]);
  // Any other error only ends the run, at the event that causes it.
  if (error?.kind === 'timeout') throw new ProgramError(error);
  return algorithm;
}
