/**
 * Runs all property checkers on each new step of a run and reports their results. Only the first
 * violation of each property is kept, because it shows the cause.
 */
import type { Fact, Step, Micros, WorldView } from '../engine/protocol';
import { INACTIVE } from './inactive';
import { LedgerKeeper } from './ledger';
import type { SendBook } from './ledger';
import type {
  Assumed,
  Breach,
  Checker,
  Finding,
  Property,
  PropertyKind,
  RunFacts,
  StepFilter,
} from './types';
import { verdictOf } from './verdict';

interface Running {
  readonly property: Property;
  readonly checker: Checker;
  /** The checker's `see`. Checkers differ in shape, which makes looking it up at every event slow. */
  readonly see: Checker['see'];
  breach: Breach | null;
  /** The excluded fault that had occurred by the time of the violation; empty if none. */
  excuse: string;
}

/** The checkers that share a filter. */
interface Subscription {
  readonly filter: StepFilter | undefined;
  readonly subscribers: readonly Running[];
}

/** A snapshot of all checkers that `rewind` can restore. */
export interface MonitorMark {
  readonly checkers: readonly unknown[];
  readonly breaches: readonly (Breach | null)[];
  readonly excuses: readonly string[];
  readonly ledger: ReturnType<LedgerKeeper['mark']>;
  readonly facts: number;
}

/** Property kinds that a single run can decide. The others need many seeds. */
const PER_RUN: readonly PropertyKind[] = ['MUST', 'IF', 'COUNT'];

export function isJudgedPerRun({ kind }: Property): boolean {
  return PER_RUN.includes(kind);
}

/** Shared by the many events that emit no facts. */
const NOTHING: readonly Fact[] = [];

export class Monitor {
  private readonly running: readonly Running[];
  private readonly subscriptions: readonly Subscription[];
  private readonly keeper: LedgerKeeper;
  private facts = 0;

  constructor(
    run: RunFacts,
    clockPpm: readonly number[],
    properties: readonly Property[],
    private readonly sends: SendBook,
  ) {
    this.keeper = new LedgerKeeper(clockPpm);
    this.running = properties.filter(isJudgedPerRun).map((property) => {
      const checker = property.start(run);
      return { property, checker, see: checker.see, breach: null, excuse: '' };
    });
    const active = this.running.filter(({ checker }) => checker !== INACTIVE);
    const filters = new Set(active.map(({ property }) => property.subscribesTo));
    this.subscriptions = [...filters].map((filter) => ({
      filter,
      subscribers: active.filter(({ property }) => property.subscribesTo === filter),
    }));
  }

  /** Checks one step. `facts` holds all facts of the run so far. */
  see(step: Step, facts: readonly Fact[]): void {
    const fresh = facts.length === this.facts ? NOTHING : facts.slice(this.facts);
    this.facts = facts.length;
    this.keeper.see(step, fresh, this.sends);
    for (const { filter, subscribers } of this.subscriptions) {
      if (filter === undefined || filter(step, fresh)) this.check(subscribers, step, fresh);
    }
  }

  private check(subscribers: readonly Running[], step: Step, fresh: readonly Fact[]): void {
    for (const one of subscribers) {
      // Only the first violation is kept, so skip a checker that has found one.
      if (one.breach !== null) continue;
      const found = one.see(step, fresh);
      if (found === null) continue;
      one.breach = begun(found, step.world);
      // Only faults that occurred before the violation can excuse it.
      one.excuse = this.ruledOut(one.property, step.event.us);
    }
  }

  /** Returns the violations so far, in event order. */
  breaches(): readonly { readonly property: Property; readonly breach: Breach }[] {
    const found: { property: Property; breach: Breach }[] = [];
    for (const { property, breach } of this.running)
      if (breach !== null) found.push({ property, breach });
    return found.sort((a, b) => a.breach.event - b.breach.event);
  }

  /**
   * Evaluates every applicable property at time `us`. `oldestUs` is the send time of the oldest
   * message in flight, or null if there is none.
   */
  findings(world: WorldView, us: Micros, oldestUs: Micros | null): readonly Finding[] {
    const ledger = this.keeper.at(us, oldestUs);
    const findings: Finding[] = [];
    for (const { property, checker, breach: seen, excuse } of this.running) {
      const breach = seen ?? begun(checker.judge?.(world, ledger, us) ?? null, world);
      if (breach === null && checker.occurred?.() === false) continue;
      const assumed =
        property.kind === 'MUST'
          ? excused(seen === null ? this.ruledOut(property, us) : excuse)
          : (checker.assumed?.(ledger, world, us) ?? excused(''));
      const remark = checker.remark?.(world, ledger, us) ?? '';
      findings.push({
        id: property.id,
        kind: property.kind,
        verdict: verdictOf(property, breach, assumed),
        assumed: assumed.held,
        claim: property.claim,
        assumes: property.assumes,
        breach,
        ...(seen === null && breach !== null && { isOfNow: true as const }),
        unmet: assumed.why,
        why: whyOf(breach, assumed, remark),
      });
    }
    return findings;
  }

  /**
   * Describes a fault up to `us` that the property's source excludes; returns '' if there was none.
   */
  private ruledOut({ unless }: Property, us: Micros): string {
    return unless === undefined ? '' : unless(this.keeper.at(us));
  }

  mark(): MonitorMark {
    return {
      checkers: this.running.map((one) => one.checker.mark()),
      breaches: this.running.map((one) => one.breach),
      excuses: this.running.map((one) => one.excuse),
      ledger: this.keeper.mark(),
      facts: this.facts,
    };
  }

  rewind(mark: MonitorMark): void {
    this.running.forEach((one, index) => {
      one.checker.rewind(mark.checkers[index]);
      one.breach = mark.breaches[index] ?? null;
      one.excuse = mark.excuses[index] ?? '';
    });
    this.keeper.rewind(mark.ledger);
    this.facts = mark.facts;
  }
}

/** Capitalizes the violation's reason, unless it begins with a node name. */
function begun(breach: Breach | null, { ids }: WorldView): Breach | null {
  if (breach === null) return null;
  const [first = ''] = /^[^ ,:’]+/.exec(breach.why) ?? [];
  if (ids.includes(first)) return breach;
  return { ...breach, why: breach.why.charAt(0).toUpperCase() + breach.why.slice(1) };
}

/** An empty reason means that the assumptions held. */
function excused(why: string): Assumed {
  return { held: why === '', why };
}

/**
 * Formats the reason for a verdict: the violation, the unmet assumption, or why the property holds
 * trivially.
 */
function whyOf(breach: Breach | null, assumed: Assumed, remark: string): string {
  if (breach === null) return assumed.held ? remark : assumed.why;
  return assumed.held || assumed.why === '' ? breach.why : `${breach.why}; ${assumed.why}`;
}
