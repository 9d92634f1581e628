/**
 * Generates random runs from the fuzzer's fault schedules, opens them by link, and seeks to random
 * times with the leader bar and the keyboard.
 */
import { loadAlgorithm, algorithmRegistry } from '../../../src/algorithms/registry';
import { FuzzTrialRandom } from '../../../src/fuzz/trialRandom';
import type { Algorithm } from '../../../src/engine/protocol';
import type { FuzzTrial } from '../../../src/fuzz/generateTrial';
import { generateFuzzTrial as drawTrial } from '../../../src/fuzz/generateTrial';
import { loadAlgorithmWithWorkload } from '../../../src/scenario/loadWorkload';
import type { Scenario } from '../../../src/scenario/types';
import type { ConclavePage } from '../conclavePageObject';
import { stopClock } from '../pageClock';
import { createShareLink } from '../runMomentShareLinks';
import { WORKLOAD_ALGORITHM_PAIRS } from '../serviceTestSettings';
import { pickBySeed } from '../pickBySeed';
import { expect } from '../playwrightFixtures';
import type { PageSnapshot } from './capturePageSnapshot';
import { capturePageSnapshot } from './capturePageSnapshot';
import { CaptionVerifier } from './captionVerifier';
import { readFolds } from './readClusterViewClaims';
import { ReferenceSimulation } from './referenceSimulation';

/**
 * The number of points in time checked in each random run. The share link opens at the first, and
 * seeking reaches the others.
 */
export const TIMES_CHECKED_PER_RANDOM_RUN = 5;
const MAX_NODES = 25;
/**
 * Random runs with more events than this are skipped. Retries and duplicates can cause hundreds of
 * thousands of events, and other tests cover such runs.
 */
const MAX_EVENTS = 60_000;
const MAX_ATTEMPTS = 20;
/** Wall-clock time after which every part of the page has updated. */
export const UI_SETTLE_MS = 300;
/** The keyboard shortcuts that move playback to another event. */
const STEP_KEYS = [
  '.',
  '.',
  ',',
  ',',
  'ArrowRight',
  'ArrowLeft',
  'Shift+ArrowRight',
  'Shift+ArrowLeft',
];

export interface RandomRun {
  readonly name: string;
  readonly run: ReferenceSimulation;
  readonly verifier: CaptionVerifier;
  readonly fragment: string;
  /** The time at which the link opens. */
  readonly us: number;
  readonly event: number;
  readonly draws: FuzzTrialRandom;
}

/** An algorithm, or one of its variants. */
interface AlgorithmCase {
  readonly name: string;
  readonly algorithm: Algorithm;
  readonly variant: string | null;
}

/** Lists every algorithm variant and workload. */
async function listAlgorithmCases(): Promise<readonly AlgorithmCase[]> {
  const kinds: AlgorithmCase[] = [];
  for (const { id } of algorithmRegistry) {
    const algorithm = await loadAlgorithm(id);
    if (algorithm === null) throw new Error(`no algorithm ${id}`);
    const { variantNames } = algorithm;
    if (variantNames.length === 0) kinds.push({ name: id, algorithm, variant: null });
    for (const variant of variantNames)
      kinds.push({ name: `${id}/${variant}`, algorithm, variant });
  }
  for (const [workload, id] of WORKLOAD_ALGORITHM_PAIRS) {
    const algorithm = await loadAlgorithmWithWorkload(id, workload);
    if (algorithm === null) throw new Error(`no algorithm ${id}`);
    const variant = algorithm.variantNames[0] ?? null;
    kinds.push({ name: `${workload} on ${id}`, algorithm, variant });
  }
  return kinds;
}

/** The fuzzer picks the variant at random, so retry until it picks the requested one. */
function generateTrial(
  { algorithm, variant }: AlgorithmCase,
  seed: string,
  nodes: number,
): FuzzTrial {
  for (let attempt = 0; ; attempt += 1) {
    const trial = drawTrial(algorithm, attempt === 0 ? seed : `${seed}/${attempt}`, {
      nodes,
    });
    const drawn = trial.scenario.params?.['variant'] ?? algorithm.variantNames[0] ?? null;
    if (drawn === variant) return trial;
  }
}

/**
 * Generates a random run. Consecutive seeds cycle through all algorithms and variants, in an order
 * that spreads even a few seeds over the whole list. The run's link opens after at least `minEvents` events.
 */
export async function generateRandomRun(seed: number, minEvents = 0): Promise<RandomRun> {
  const kinds = await listAlgorithmCases();
  const kind = pickBySeed(kinds, seed);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    const randomRun = await tryGenerateRun(kind, attempt === 0 ? `${seed}` : `${seed}.${attempt}`);
    if (randomRun !== null && randomRun.event >= minEvents) return randomRun;
  }
  throw new Error(`seed ${seed} gives no run of ${kind.name} of a suitable length`);
}

/** Returns null if the share link would be too long or the run has too many events. */
async function tryGenerateRun(kind: AlgorithmCase, seed: string): Promise<RandomRun | null> {
  const draws = new FuzzTrialRandom(`page consistency/${seed}`);
  // Test both small and large clusters, because they are drawn differently. Only small ones show
  // all labels.
  const nodes = draws.chance(2, 3) ? draws.integer(1, 9) : draws.integer(10, MAX_NODES);
  const trial = generateTrial(kind, seed, nodes);
  const messages = draws.pick(['all', 'focus'] as const);
  const scenario: Scenario = { ...trial.scenario, view: { messages } };
  const run = await ReferenceSimulation.of(scenario);
  const atUs = draws.integer(0, trial.faultsEndUs);
  // Skip the run if it has too many events by twice the link's start time, which is as far as the
  // leader bar can seek.
  if (!run.isCalm(2 * atUs, MAX_EVENTS)) return null;
  const [first] = run.at(atUs);
  const { us, ...at } = run.runTo(first?.events ?? 0);
  const name = `${kind.name}, ${nodes} nodes, seed ${trial.seed}`;
  try {
    const fragment = await createShareLink(scenario, at);
    const verifier = await CaptionVerifier.of(scenario);
    return { name, run, verifier, fragment, us, event: at.event, draws };
  } catch (error) {
    if (/characters long, and many apps/.test(String(error))) return null;
    throw error;
  }
}

/** Opens the run's link without reloading the page. */
export async function openRandomRun(
  { page }: ConclavePage,
  { name, fragment, us, run, draws }: RandomRun,
): Promise<void> {
  const nodes = run.at(us)[0]?.nodes.size ?? 0;
  await page.evaluate((hash) => window.location.assign(hash), fragment);
  await expect
    .poll(
      async () => {
        await page.clock.runFor(UI_SETTLE_MS);
        const snapshot = await capturePageSnapshot(page);
        return `${snapshot.us} us, ${readFolds(snapshot).length > 0 ? nodes : snapshot.nodes.length} nodes, ${snapshot.twin.length} lines`;
      },
      { message: name },
    )
    .toBe(`${us} us, ${nodes} nodes, ${nodes} lines`);
  if (!draws.chance(1, 2)) return;
  // A node that is selected during playback leaves the caption alone. No frame passes meanwhile.
  await stopClock(page);
  for (const key of [' ', String(draws.integer(1, Math.min(9, nodes))), ' '])
    await page.keyboard.press(key);
  await page.clock.resume();
  await page.clock.runFor(UI_SETTLE_MS);
}

/** Clicks a random point on the leader bar, or steps forward or back. */
export async function seekRandomly(
  { page }: ConclavePage,
  { strip }: PageSnapshot,
  draws: FuzzTrialRandom,
): Promise<void> {
  const { x, y, width } = strip.box;
  if (draws.chance(1, 3)) {
    await page.keyboard.press(draws.pick(STEP_KEYS));
  } else {
    // Occasionally click the end of the leader bar, which simulates further and doubles the bar's
    // time range.
    const fraction = draws.chance(1, 8) ? 0.995 : draws.integer(0, 1000) / 1000;
    await page.mouse.click(x + fraction * (width - 1), y + 12);
  }
  await page.clock.runFor(UI_SETTLE_MS);
}
