/**
 * Runs a program as a pure function from a state and an event to a new state and a list of effects, and caches the
 * results. States and messages cross the boundary as JSON.
 */
import type { AnyMessage, Context, Json, PseudocodeRule } from '../engine/protocol';
import { ProgramError } from '../lib/programError';
import type { Id, Program } from './api';
import type { CallSite } from './callMonitor';
import { getCallObserver } from './callObserver';
import type { Access } from './callObserver';
import { compileProgram } from './compileProgram';
import { VirtualMachine } from './virtualMachine';
import { WORK_UNITS, getActiveBudget } from './workBudget';
import type { WorkBudget } from './workBudget';

/** What a program declares. */
export interface ProgramManifest {
  readonly messageTypes: readonly string[];
  readonly timerNames: readonly string[];
  /** Named `init`, `onStart`, `onMessage.<type>` and `onTimer.<name>`. */
  readonly handlers: readonly {
    readonly name: string;
    readonly lines?: PseudocodeRule['sourceLines'];
  }[];
  readonly properties: NonNullable<Program['properties']>;
  readonly heartbeats: readonly string[];
  readonly isRing: boolean;
}

type LocalEffect =
  | readonly [kind: 'setTimer', name: string, minUs: number, maxUs: number]
  | readonly [kind: 'cancelTimer', name: string]
  | readonly [kind: 'persist', json: string];

export interface StepResult {
  /** The new state. */
  readonly json: string;
  readonly leader: Id | null;
  readonly term: number | null;
  readonly role: string | null;
  readonly parent?: Id;
  readonly effects: readonly (LocalEffect | readonly [kind: 'send', to: Id, message: AnyMessage])[];
  readonly logs: readonly string[];
}

interface GuestResult extends Omit<StepResult, 'effects'> {
  readonly effects: readonly (
    | LocalEffect
    | readonly [kind: 'send', to: Id, type: string, body: string]
  )[];
}

type Outcome = StepResult | ProgramError;

/** Runs one event. `input` is the argument list of `step` in `guestRuntime.js`, without the first item and brackets. */
export type StepRunner = (input: string, ctx: Context, site: CallSite) => StepResult;

/** The cache is emptied when its keys and results reach this length. */
const MAX_CACHED_CHARACTERS = 8_000_000;

/** A body's fields become the message's fields, unless the body is not an object or their names are taken. */
function createMessage(type: string, json: string): AnyMessage {
  const body = JSON.parse(json) as Json;
  const isObject = typeof body === 'object' && body !== null && !Array.isArray(body);
  return isObject && !('type' in body) && !('body' in body) ? { type, ...body } : { type, body };
}

function parseResult(text: string): StepResult {
  const result = JSON.parse(text) as GuestResult;
  const effects = result.effects.map((effect) =>
    effect[0] === 'send'
      ? (['send', effect[1], createMessage(effect[2], effect[3])] as const)
      : effect,
  );
  return { ...result, effects };
}

/** Reads the clock and the node's random stream on demand, and records whether the program used either. */
class LazyInputs {
  isUsed = false;
  seed: number | null = null;

  constructor(private readonly ctx: Context) {}

  readClock(): number {
    this.isUsed = true;
    return this.ctx.now / 1000;
  }

  drawSeed(): number {
    this.isUsed = true;
    return (this.seed ??= this.ctx.random.between(0, 0x7fffffff));
  }
}

export class Sandbox {
  private readonly cache = new Map<string, Outcome>();
  private cachedCharacters = 0;
  private budget: WorkBudget | null = null;

  private constructor(
    private readonly machine: VirtualMachine,
    readonly manifest: ProgramManifest,
  ) {}

  /** Runs the program's top level. Rejects with `ProgramError` if the program is invalid. */
  static async create(source: string): Promise<Sandbox> {
    const machine = await VirtualMachine.create();
    const manifest = await compileProgram(source, (script) => machine.load(script));
    return new Sandbox(machine, JSON.parse(manifest) as ProgramManifest);
  }

  readonly step: StepRunner = (input, ctx, site) => {
    const budget = getActiveBudget();
    // Cached events cost less, so a budget must not profit from what ran before it.
    if (budget !== null && budget !== this.budget) this.clearCache();
    this.budget = budget;
    budget?.charge(WORK_UNITS.event, site);
    const inputs = new LazyInputs(ctx);
    const outcome = this.cache.get(input) ?? this.compute(input, inputs, site);
    if (outcome instanceof ProgramError) throw outcome;
    getCallObserver()?.({
      result: outcome,
      trace: this.prepareTrace(input, ctx.now, inputs, site),
    });
    return outcome;
  };

  private prepareTrace(input: string, nowUs: number, { seed }: LazyInputs, site: CallSite) {
    const inputs = { readClock: () => nowUs / 1000, drawSeed: () => seed ?? 0 };
    return (): readonly Access[] => {
      const text = this.machine.step(`["trace",${input}]`, inputs, site);
      return (JSON.parse(text) as [Access['kind'], string, string][]).map(
        ([kind, name, stack]) => ({
          kind,
          name,
          lines: [...stack.matchAll(/\bprogram:(\d+)/g)].map(([, line]) => Number(line)),
        }),
      );
    };
  }

  /**
   * Runs an event twice: with a fresh top level, as `step` does, and with one that the node keeps between events.
   * `isSame` is false if the program depends on a top-level variable that it changes.
   */
  stepTwice(input: string, ctx: Context, site: CallSite): { result: StepResult; isSame: boolean } {
    const inputs = new LazyInputs(ctx);
    const run = (keepsInstance: boolean): Outcome => {
      try {
        return parseResult(this.machine.step(`[${keepsInstance},${input}]`, inputs, site));
      } catch (error) {
        if (error instanceof ProgramError) return error;
        throw error;
      }
    };
    const [kept, fresh] = [run(true), run(false)];
    if (kept instanceof ProgramError) throw kept;
    // A top-level variable that only affects the output, such as a debug counter, is harmless.
    const isSame =
      !(fresh instanceof ProgramError) &&
      fresh.json === kept.json &&
      JSON.stringify(fresh.effects) === JSON.stringify(kept.effects);
    return { result: kept, isSame };
  }

  private clearCache(): void {
    this.cache.clear();
    this.cachedCharacters = 0;
  }

  private compute(input: string, inputs: LazyInputs, site: CallSite): Outcome {
    let outcome: Outcome;
    let text = '';
    try {
      text = this.machine.step(`[false,${input}]`, inputs, site);
      outcome = parseResult(text);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      outcome = error;
    }
    const { computedEvent, character, tick } = WORK_UNITS;
    this.budget?.charge(
      computedEvent + (input.length + text.length) * character + this.machine.lastTicks * tick,
      site,
    );
    if (inputs.isUsed) return outcome;
    this.cachedCharacters += input.length + text.length;
    if (this.cachedCharacters > MAX_CACHED_CHARACTERS) this.clearCache();
    this.cache.set(input, outcome);
    return outcome;
  }
}
