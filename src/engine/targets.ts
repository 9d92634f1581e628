/**
 * Resolves a command's targets: node IDs, or roles that are looked up when the command is executed.
 */
import { Stream } from '../lib/random';
import type { Actor } from './actor';
import type { Missed } from './missed';
import type { CommandSpec } from './spec';
import type { Target, Targets } from '../scenario/types';
import type { World } from './world';

/**
 * The actors (and the send index of the message) that a command affected, or the reason it was
 * skipped.
 */
export type Outcome = Missed | { readonly actors: readonly Actor[]; readonly message?: number };

/**
 * Creates a command's random stream. The first draw picks its time, and later draws pick its
 * targets.
 */
export function commandStream(seed: string, spec: CommandSpec): Stream {
  return new Stream(`${seed}/command:${spec.key}`);
}

/** Resolves the targets of one command, and remembers which actors it has already selected. */
export class TargetFinder {
  private readonly named = new Set<number>();
  /** Created lazily, because most commands name their nodes and need no randomness. */
  private begun: Stream | null = null;

  constructor(
    private readonly world: World,
    private readonly spec: CommandSpec,
  ) {}

  private get stream(): Stream {
    if (this.begun === null) {
      this.begun = commandStream(this.world.spec.seed, this.spec);
      this.begun.draw();
    }
    return this.begun;
  }

  /** Returns the targeted actors in the order given, or the reason there are none. */
  find(targets: Targets): readonly Actor[] | Missed {
    const list = typeof targets === 'string' ? [targets] : targets;
    const found: Actor[] = [];
    for (const target of list) {
      const some = this.findOne(target);
      if (typeof some === 'string') return some;
      for (const actor of some) this.named.add(actor.index);
      found.push(...some);
    }
    return found.length === 0 ? 'noTarget' : found;
  }

  /** Applies `act` to each target. The command is skipped only if it applies to none of them. */
  each(targets: Targets, act: (actor: Actor) => Missed | null): Outcome {
    const found = this.find(targets);
    if (typeof found === 'string') return found;
    let why: Missed = 'noTarget';
    const done = found.filter((actor) => {
      const missed = act(actor);
      if (missed !== null) why = missed;
      return missed === null;
    });
    return done.length === 0 ? why : { actors: done };
  }

  /** Returns the next random number in [0, 1) from the command's stream. */
  draw(): number {
    return this.stream.draw();
  }

  private findOne(target: Target): readonly Actor[] | Missed {
    switch (target) {
      case 'leader':
        return this.leader();
      case 'store-leader':
        return this.storeLeader();
      case 'follower':
      case 'any':
        return this.drawn(target);
      case 'crashed': {
        const last = this.world.actors[this.world.lastCrashed];
        return last === undefined || last.up ? 'noCrashed' : [last];
      }
      case 'rest':
        return this.world.actors.filter((actor) => !this.named.has(actor.index));
      default: {
        const actor = this.world.actors[this.world.view.indexOf(target)];
        return actor === undefined ? 'noTarget' : [actor];
      }
    }
  }

  /**
   * Returns the most recently established leader, or else the running node with the highest attempt
   * that believes it is the leader.
   */
  private leader(): readonly Actor[] | Missed {
    const { actors, seats, view } = this.world;
    let latest = seats[0];
    for (const seat of seats)
      if (latest !== undefined && seat.sinceUs >= latest.sinceUs) latest = seat;
    if (latest !== undefined) return [actors[view.indexOf(latest.node)] as Actor];
    let best: Actor | null = null;
    for (const actor of actors) {
      if (!actor.candidate || !actor.up || actor.leader !== actor.id) continue;
      if (best === null || (actor.attempt ?? 0) > (best.attempt ?? 0)) best = actor;
    }
    best ??= this.findStartingLeader();
    return best === null ? 'noLeader' : [best];
  }

  /** The scenario's `initial.leader`, until that node has started and taken its role. */
  private findStartingLeader(): Actor | null {
    const { actors, spec, view } = this.world;
    const actor = actors[view.indexOf(spec.initial.seating?.leader ?? '')];
    return actor?.up === true && actor.incarnation === 1 && actor.role === '' ? actor : null;
  }

  /** The leader among the replicas of a service, where the algorithm has one. */
  private storeLeader(): readonly Actor[] | Missed {
    const { actors, spec, view } = this.world;
    const actor = actors[view.indexOf(spec.algorithm.storeLeader?.(view) ?? '')];
    return actor === undefined ? 'noLeader' : [actor];
  }

  /**
   * Picks a random running candidate that the command has not selected yet. Always uses exactly one
   * draw.
   */
  private drawn(target: 'follower' | 'any'): readonly Actor[] | Missed {
    const draw = this.stream.draw();
    const startingLeader = this.findStartingLeader();
    const free = this.world.actors.filter(
      (actor) =>
        actor.candidate &&
        actor.up &&
        !this.named.has(actor.index) &&
        (target === 'any' || (actor.leader !== actor.id && actor !== startingLeader)),
    );
    const chosen = free[Math.floor(draw * free.length)];
    return chosen === undefined ? 'noTarget' : [chosen];
  }
}
