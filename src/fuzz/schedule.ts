/**
 * Generates a fuzz trial from a seed: a random cluster, a fault phase and a recovery phase. The
 * result is an ordinary scenario, so a share link or one command replays it. Start at
 * `generateTrial`.
 */
import { variantFor } from '../engine/variants';
import { Kernel } from '../engine/kernel';
import type { Algorithm, NodeId, Micros } from '../engine/protocol';
import { assemble } from '../scenario/assemble';
import type { Command, Scenario } from '../scenario/types';
import { calmCommands, drawCore, leastCore } from './calm';
import type { CalmPlan } from './calm';
import { Draws } from './draws';
import type { FaultClass } from './faultClasses';
import { classesOf, drawClasses } from './faultClasses';
import { STRETCH_MAX, drawDiskFaults, drawFaults } from './faults';
import type { Theatre } from './faults';
import { withHands } from './manualFaults';
import { drawSetting } from './setting';
import type { Setting } from './setting';

export interface Trial {
  readonly seed: string;
  /** An ordinary scenario that `run` accepts and that a share link can hold. */
  readonly scenario: Scenario;
  /** The enabled fault classes. */
  readonly classes: readonly FaultClass[];
  /** The nodes that are repaired and must then make progress. */
  readonly core: readonly NodeId[];
  /** The time at which the faults stop and the core is repaired. */
  readonly calmUs: Micros;
  /** The time from which progress is required, after the effects of the faults have drained. */
  readonly demandUs: Micros;
  /** The time at which the core's new leader is crashed, or null if it is not. */
  readonly blowUs: Micros | null;
  /** The deadline for the core to have a leader: the second one, if the first was crashed. */
  readonly deadlineUs: Micros;
  /** The time for which the core must keep its leader. */
  readonly stayUs: Micros;
  /** The longest timeout among the parameters. Deadlines are multiples of it. */
  readonly longestUs: Micros;
  readonly endUs: Micros;
}

export interface TrialOptions {
  /** The classes to choose from at random. Defaults to all that apply to the algorithm. */
  readonly classes?: readonly FaultClass[];
  /** Enables exactly these classes instead of a random subset. */
  readonly exactly?: readonly FaultClass[];
  readonly nodes?: number;
  /** Also allow slow and stuck disks. */
  readonly disks?: boolean;
}

/** The core must have a leader within this multiple of the longest timeout. */
const PATIENCE = 50;
/** The core's leader is crashed after this multiple of the longest timeout. */
const BLOW = 5;
/** The core must keep its leader for this multiple of the longest timeout. */
const STAY = 4;

const usOf = (ms: number): Micros => Math.round(ms * 1000);
const exactMs = (ms: number): number => Math.round(ms * 1000) / 1000;

const keepsNothing = new WeakMap<Algorithm, boolean>();

/**
 * True if the algorithm never writes to disk, so that disk loss cannot harm it. Determined from a
 * short run, to avoid special cases per algorithm.
 */
export function isDiskless(algorithm: Algorithm): boolean {
  const known = keepsNothing.get(algorithm);
  if (known !== undefined) return known;
  const kernel = new Kernel(assemble({ v: 2, algorithm: algorithm.id, nodes: 3 }, algorithm));
  let writes = false;
  kernel.observe({
    trace: null,
    facts: null,
    onStep: (step) => {
      if (step.effects.some((effect) => effect.do === 'persist')) writes = true;
    },
  });
  for (let events = 0; events < 500 && !writes && kernel.step(); events++);
  keepsNothing.set(algorithm, !writes);
  return !writes;
}

/** Picks the core and the times of the recovery phase. */
function drawPlan(algorithm: Algorithm, setting: Setting, draws: Draws): CalmPlan {
  const { ids, shortestMs, longestMs } = setting;
  const calmMs = exactMs(longestMs * draws.whole(3, 12) + 200);
  // A message of the fault phase takes at most six times the shortest timeout, and a manual command
  // may delay it twice.
  const drainMs = exactMs(shortestMs * 13);
  const demandMs = exactMs(calmMs + drainMs + STRETCH_MAX * longestMs + shortestMs);
  const core = drawCore(algorithm, ids, draws);
  const canLose = algorithm.recovers !== false && core.length > leastCore(algorithm, ids);
  const blowMs = canLose && draws.chance(1, 2) ? exactMs(demandMs + BLOW * longestMs) : null;
  return { core, calmMs, drainMs, demandMs, blowMs };
}

/** Picks the times in the fault phase at which the simulated user acts. */
function instants(
  isOn: boolean,
  most: number,
  fromMs: number,
  plan: CalmPlan,
  draws: Draws,
): Micros[] {
  if (!isOn) return [];
  return Array.from({ length: draws.whole(1, most) }, () => usOf(draws.ms(fromMs, plan.calmMs)));
}

/**
 * Adds disk faults to one trial in three. They use a separate random stream, so the rest of the
 * trial is unaffected.
 */
function disksOf(
  theatre: Theatre,
  seed: string,
  { disks = false }: TrialOptions,
): readonly Command[] {
  const draws = new Draws(`disks/${theatre.algorithm.id}/${seed}`);
  return disks && draws.chance(1, 3) ? drawDiskFaults({ ...theatre, draws }) : [];
}

/** A seed always gives the same trial, as long as the generator and the algorithm are unchanged. */
export function drawTrial(whole: Algorithm, seed: string, options: TrialOptions = {}): Trial {
  const draws = new Draws(`trial/${whole.id}/${seed}`);
  const classes = options.classes ?? classesOf(whole, isDiskless(whole));
  const tossed = drawClasses(classes, draws);
  const on = options.exactly === undefined ? tossed : new Set(options.exactly);
  const setting = drawSetting(whole, seed, on, draws, options.nodes);
  const algorithm = variantFor(whole, setting.scenario.params);
  const plan = drawPlan(algorithm, setting, draws);
  const { shortestMs, longestMs, scenario } = setting;
  // The initial state must be persisted before the first fault.
  const fromMs = exactMs(shortestMs);
  const untilMs = exactMs(plan.calmMs - 0.001);
  // A chosen fault class may not apply to the chosen variant.
  const possible = new Set(classesOf(algorithm, true).filter((one) => on.has(one)));
  const theatre = { algorithm, setting, draws, fromMs, untilMs, on: possible };
  const faults = [...drawFaults(theatre), ...disksOf(theatre, seed, options)];
  const calm = calmCommands(algorithm, setting, plan, faults, draws);
  const stayMs = STAY * longestMs;
  const deadlineMs = exactMs((plan.blowMs ?? plan.demandMs) + PATIENCE * longestMs);
  const endMs = exactMs(deadlineMs + stayMs);
  const script: Scenario = { ...scenario, commands: sorted([...faults, ...calm]), untilMs: endMs };
  const handPlan = {
    messageUs: instants(on.has('message'), 10, fromMs, plan, draws),
    chooseUs: instants(on.has('hold'), 12, fromMs, plan, draws),
    delayMsMax: shortestMs * 3,
    untilUs: usOf(plan.calmMs),
  };
  return {
    seed,
    scenario: { ...script, commands: withHands(script, algorithm, handPlan, draws) },
    classes: [...on].filter((one) => possible.has(one)),
    core: plan.core,
    calmUs: usOf(plan.calmMs),
    demandUs: usOf(plan.demandMs),
    blowUs: plan.blowMs === null ? null : usOf(plan.blowMs),
    deadlineUs: usOf(deadlineMs),
    stayUs: usOf(stayMs),
    longestUs: usOf(longestMs),
    endUs: usOf(endMs),
  };
}

/** A stable sort: commands with the same time keep their order. */
function sorted(commands: readonly Command[]): readonly Command[] {
  return commands
    .map((command, index) => ({ command, index }))
    .sort((a, b) => Number(a.command.atMs) - Number(b.command.atMs) || a.index - b.index)
    .map(({ command }) => command);
}
