/**
 * Generates random runs from the fuzzer's fault schedules, opens them by link, and seeks to random
 * times with the leader bar and the keyboard.
 */
import { loadAlgorithm, registry } from '../../../src/algorithms/registry';
import { Draws } from '../../../src/fuzz/draws';
import type { Algorithm } from '../../../src/engine/protocol';
import type { Trial } from '../../../src/fuzz/schedule';
import { drawTrial } from '../../../src/fuzz/schedule';
import { loadWithWorkload } from '../../../src/scenario/withWorkload';
import type { Scenario } from '../../../src/scenario/types';
import type { Conclave } from '../conclave';
import { linkTo } from '../moments';
import { WORKLOADS } from '../services';
import { expect } from '../test';
import type { Painted } from './painted';
import { paintedOf } from './painted';
import { Sworn } from './sworn';
import { TrueRun } from './truth';

/** The first sample comes from the link, and the others from seeking. */
export const INSTANTS = 5;
const NODES_MOST = 25;
/**
 * Retries and duplicates can cause hundreds of thousands of events. Other tests cover those runs.
 */
const MOST_EVENTS = 60_000;
/** Wall-clock time after which every part of the page has updated. */
export const SETTLED_MS = 300;
/** Long enough for a long run of many nodes on a busy machine. */
const OPENED_MS = 40_000;
/** The keys that step by event or by key event. */
const KEYS = ['.', '.', ',', ',', 'ArrowRight', 'ArrowLeft', 'Shift+ArrowRight', 'Shift+ArrowLeft'];

export interface Walk {
  readonly name: string;
  /** The algorithm and variant. */
  readonly form: string;
  readonly run: TrueRun;
  readonly sworn: Sworn;
  readonly fragment: string;
  /** The time at which the link opens. */
  readonly us: number;
  readonly draws: Draws;
}

/** An algorithm, or one of its variants. */
interface Kind {
  readonly name: string;
  readonly algorithm: Algorithm;
  readonly variant: string | null;
}

/**
 * Lists every algorithm variant and workload. Set `ONE_TRUTH_ONLY=ring,paxos/lease,payments` to
 * test only some of them.
 */
async function kindsOf(): Promise<readonly Kind[]> {
  const only = process.env['ONE_TRUTH_ONLY']?.split(',') ?? [];
  const kinds: Kind[] = [];
  for (const { id } of registry) {
    const algorithm = await loadAlgorithm(id);
    if (algorithm === null) throw new Error(`no algorithm ${id}`);
    const { variantNames } = algorithm;
    if (variantNames.length === 0) kinds.push({ name: id, algorithm, variant: null });
    for (const variant of variantNames)
      kinds.push({ name: `${id}/${variant}`, algorithm, variant });
  }
  for (const [workload, id] of WORKLOADS) {
    const algorithm = await loadWithWorkload(id, workload);
    if (algorithm === null) throw new Error(`no algorithm ${id}`);
    const variant = algorithm.variantNames[0] ?? null;
    kinds.push({ name: `${workload} on ${id}`, algorithm, variant });
  }
  const isMeant = ({ name, algorithm: { id, workload } }: Kind): boolean =>
    only.length === 0 || [name, workload?.id ?? id].some((one) => only.includes(one));
  return kinds.filter(isMeant);
}

/** The fuzzer picks the variant at random, so retry until it picks the requested one. */
function trialOf({ algorithm, variant }: Kind, number: number, nodes: number): Trial {
  for (let again = 0; ; again += 1) {
    const trial = drawTrial(algorithm, again === 0 ? `${number}` : `${number}/${again}`, { nodes });
    const drawn = trial.scenario.params?.['variant'] ?? algorithm.variantNames[0] ?? null;
    if (drawn === variant) return trial;
  }
}

/**
 * Run numbers cycle through all algorithm cases. Returns null if the link would be too long or the
 * run is a message storm.
 */
export async function drawWalk(number: number): Promise<Walk | null> {
  const kinds = await kindsOf();
  const kind = kinds[number % kinds.length];
  if (kind === undefined) throw new Error('nothing to look at');
  const draws = new Draws(`one truth/${number}`);
  // Small clusters show all labels, and large ones are drawn differently.
  const nodes = draws.chance(2, 3) ? draws.whole(1, 9) : draws.whole(10, NODES_MOST);
  const trial = trialOf(kind, number, nodes);
  const messages = draws.pick(['all', 'focus'] as const);
  const scenario: Scenario = { ...trial.scenario, view: { messages } };
  const run = await TrueRun.of(scenario);
  const atUs = draws.whole(0, trial.calmUs);
  // The leader bar allows seeking to twice this time.
  if (!run.isCalm(2 * atUs, MOST_EVENTS)) return null;
  const [first] = run.at(atUs);
  const { us, ...at } = run.runTo(first?.events ?? 0);
  const name = `${kind.name}, ${nodes} nodes, seed ${trial.seed}`;
  try {
    const fragment = await linkTo(scenario, at);
    const sworn = await Sworn.of(scenario);
    return { name, form: kind.name, run, sworn, fragment, us, draws };
  } catch (error) {
    if (/characters long, and many apps/.test(String(error))) return null;
    throw error;
  }
}

/** Opens the run's link without reloading the page. */
export async function openWalk(
  { page }: Conclave,
  { name, fragment, us, run, draws }: Walk,
): Promise<void> {
  const nodes = run.at(us)[0]?.nodes.size ?? 0;
  await page.evaluate((hash) => window.location.assign(hash), fragment);
  await expect
    .poll(
      async () => {
        await page.clock.runFor(SETTLED_MS);
        const painted = await paintedOf(page);
        return `${painted.us} us, ${painted.nodes.length} nodes, ${painted.twin.length} lines`;
      },
      { message: name, timeout: OPENED_MS },
    )
    .toBe(`${us} us, ${nodes} nodes, ${nodes} lines`);
  if (draws.chance(1, 2)) await page.keyboard.press(String(draws.whole(1, Math.min(9, nodes))));
}

/** Clicks a random point on the leader bar, or steps forward or back. */
export async function seekSomewhere(
  { page }: Conclave,
  { strip }: Painted,
  draws: Draws,
): Promise<void> {
  const { x, y, width } = strip.box;
  if (draws.chance(1, 3)) {
    await page.keyboard.press(draws.pick(KEYS));
  } else {
    // Occasionally click the very end, which simulates further and doubles the bar's span.
    const share = draws.chance(1, 8) ? 0.995 : draws.whole(0, 1000) / 1000;
    await page.mouse.click(x + share * (width - 1), y + 12);
  }
  await page.clock.runFor(SETTLED_MS);
}
