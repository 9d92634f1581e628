/**
 * Runs a program as a pure function from a state and an event to a new state and a list of effects, and caches the
 * results. States and messages cross the boundary as JSON.
 */
import type { AnyMessage, Context, Json, PseudocodeRule } from '../engine/protocol';
import { ProgramError } from '../lib/programError';
import { readTaggedValue } from '../lib/programValues';
import { mergeWarnings } from '../lib/programWarnings';
import type { ProgramWarning } from '../lib/programWarnings';
import type { Id, Program } from './api';
import type { CallSite } from './callMonitor';
import { getCallObserver } from './callObserver';
import type { Access } from './callObserver';
import { compileProgram } from './compileProgram';
import { describeWarning, findUnusedKeys } from './describeWarning';
import type { DeclaredKeys, GuestWarning } from './describeWarning';
import { findSourceWarnings } from './findSourceWarnings';
import { SyntaxTree } from './syntaxTree';
import { VirtualMachine } from './virtualMachine';
import type { EventInputs } from './virtualMachine';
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

interface LoadResult extends DeclaredKeys {
  readonly manifest: ProgramManifest;
  readonly warnings?: readonly GuestWarning[];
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
  readonly warnings?: readonly ProgramWarning[];
}

interface GuestResult extends Omit<StepResult, 'effects' | 'warnings'> {
  readonly warnings?: readonly GuestWarning[];
  readonly effects: readonly (
    | LocalEffect
    | readonly [kind: 'send', to: Id, type: string, body: string]
  )[];
}

/** `true` keeps the node's top level between events, and `locate` finds the lines that put values into the state. */
type Mode = boolean | 'locate';

type Outcome = StepResult | ProgramError;

/** Runs one event. `input` is the argument list of `step` in `guestRuntime.js`, without the first item and brackets. */
export type StepRunner = (input: string, ctx: Context, site: CallSite) => StepResult;

/** The cache is emptied when its keys and results reach this length. */
const MAX_CACHED_CHARACTERS = 8_000_000;

/** The cache key of an event that reads the clock. */
const addTime = (input: string, { now }: Context): string => `${input}@${now}`;

/** A body's fields become the message's fields, unless the body is not an object or their names are taken. */
function createMessage(type: string, json: string): AnyMessage {
  const body = JSON.parse(json) as Json;
  const isObject =
    typeof body === 'object' &&
    body !== null &&
    !Array.isArray(body) &&
    readTaggedValue(body) === null;
  return isObject && !('type' in body) && !('body' in body) ? { type, ...body } : { type, body };
}

/** Reads the clock and the node's random stream on demand, and records whether the program used them. */
class LazyInputs {
  hasReadClock = false;
  seed: number | null = null;

  constructor(readonly ctx: Context) {}

  readClock(): number {
    this.hasReadClock = true;
    return this.ctx.now / 1000;
  }

  drawSeed(): number {
    return (this.seed ??= this.ctx.random.between(0, 0x7fffffff));
  }

  /** Returns the same inputs, for repeating the event without an effect on the run. */
  freeze(): EventInputs {
    const [{ now }, seed] = [this.ctx, this.seed ?? 0];
    return { readClock: () => now / 1000, drawSeed: () => seed };
  }
}

export class Sandbox {
  private readonly cache = new Map<string, Outcome>();
  private cachedCharacters = 0;
  private budget: WorkBudget | null = null;
  /** The lines that `locateWarning` has found. */
  private readonly warningLines = new Map<string, number | undefined>();

  private constructor(
    private readonly machine: VirtualMachine,
    readonly manifest: ProgramManifest,
    /** From the source and the top level. */
    readonly warnings: readonly ProgramWarning[],
  ) {}

  /** Runs the program's top level. Rejects with `ProgramError` if the program is invalid. */
  static async create(source: string): Promise<Sandbox> {
    const machine = await VirtualMachine.create();
    const tree = new SyntaxTree(source);
    const text = await compileProgram(source, (script) => machine.load(script, source), tree);
    const loaded = JSON.parse(text) as LoadResult;
    const warnings = mergeWarnings([
      ...findUnusedKeys(loaded, source),
      ...findSourceWarnings(tree),
      ...(loaded.warnings ?? []).map(describeWarning),
    ]);
    return new Sandbox(machine, loaded.manifest, warnings);
  }

  readonly step: StepRunner = (input, ctx, site) => {
    const budget = getActiveBudget();
    // Cached events cost less, so a budget must not profit from what ran before it.
    if (budget !== null && budget !== this.budget) this.clearCache();
    this.budget = budget;
    budget?.charge(WORK_UNITS.event, site);
    const inputs = new LazyInputs(ctx);
    const outcome =
      this.cache.get(input) ??
      this.cache.get(addTime(input, ctx)) ??
      this.compute(input, inputs, site);
    if (outcome instanceof ProgramError) throw outcome;
    getCallObserver()?.({
      result: outcome,
      trace: this.prepareTrace(input, inputs.freeze(), site),
    });
    return outcome;
  };

  private prepareTrace(input: string, inputs: EventInputs, site: CallSite) {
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
    const run = (mode: Mode): Outcome =>
      this.readOutcome(this.call(mode, input, inputs, site), input, inputs, site);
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

  private call(
    mode: Mode,
    input: string,
    inputs: EventInputs,
    site: CallSite,
  ): string | ProgramError {
    try {
      return this.machine.step(`[${JSON.stringify(mode)},${input}]`, inputs, site);
    } catch (error) {
      if (error instanceof ProgramError) return error;
      throw error;
    }
  }

  /** The state is checked after its handler has returned, so a mistake in it gets its line from repeating the event. */
  private readOutcome(
    reply: string | ProgramError,
    input: string,
    inputs: LazyInputs,
    site: CallSite,
  ): Outcome {
    const locate = () => this.call('locate', input, inputs.freeze(), site);
    if (reply instanceof ProgramError) {
      const { kind, column, message } = reply.details;
      if (column !== undefined || (kind !== 'notJson' && kind !== 'invalidState')) return reply;
      const located = locate();
      return located instanceof ProgramError && located.details.message === message
        ? located
        : reply;
    }
    const { warnings, ...result } = JSON.parse(reply) as GuestResult;
    const effects = result.effects.map((effect) =>
      effect[0] === 'send'
        ? (['send', effect[1], createMessage(effect[2], effect[3])] as const)
        : effect,
    );
    if (warnings === undefined) return { ...result, effects };
    const described = warnings.map((one) =>
      describeWarning({ ...one, line: one.line ?? this.locateWarning(one, site, locate) }),
    );
    return { ...result, effects, warnings: described };
  }

  /** A program may cause the same warning in every event, so each is located only once. */
  private locateWarning(
    warning: GuestWarning,
    site: CallSite,
    locate: () => string | ProgramError,
  ): number | undefined {
    const identify = ({ code, details }: GuestWarning): string =>
      `${site.handler} ${code} ${details[0]?.replace(/\d+/g, '')}`;
    const key = identify(warning);
    if (!this.warningLines.has(key)) {
      const reply = locate();
      const again = typeof reply === 'string' ? (JSON.parse(reply) as GuestResult).warnings : [];
      const handler = this.manifest.handlers.find(({ name }) => name === warning.handler);
      const line = again?.find((one) => identify(one) === key)?.line;
      this.warningLines.set(key, line ?? handler?.lines?.from ?? site.line);
    }
    return this.warningLines.get(key);
  }

  private compute(input: string, inputs: LazyInputs, site: CallSite): Outcome {
    const reply = this.call(false, input, inputs, site);
    const characters = input.length + (typeof reply === 'string' ? reply.length : 0);
    const { computedEvent, character, tick } = WORK_UNITS;
    this.budget?.charge(
      computedEvent + characters * character + this.machine.lastTicks * tick,
      site,
    );
    const key =
      inputs.seed !== null ? null : inputs.hasReadClock ? addTime(input, inputs.ctx) : input;
    const outcome = this.readOutcome(reply, input, inputs, site);
    if (key === null) return outcome;
    this.cachedCharacters += characters;
    if (this.cachedCharacters > MAX_CACHED_CHARACTERS) this.clearCache();
    this.cache.set(key, outcome);
    return outcome;
  }
}
